import assert from 'node:assert/strict'
import { test } from 'vitest'
import { listCauses } from '../../../client/src/explain/content.ts'
import { buildMarksByUri } from '../../../client/src/explain/marks.ts'
import type { TraceStep } from '../../../server/src/api/explanation.ts'
import { explain } from '../../../server/src/index.ts'
import { editorFiles } from './editor-files.ts'

const MODE = 'volumeLifecycleModes ✓ allows inline volumes'
const VOLUME = 'name ✓ can be mounted'
const TOGGLE = 'serviceAccountTokenInSecrets'

/** `without` is a key that the CSIDriver does not have. `crossed` has the labels of the steps that do not match. */
const CASES = [
  { notes: [`${TOGGLE} ✓ tokens in secrets`, MODE, VOLUME], crossed: [] },
  { without: TOGGLE, notes: ['tokenRequests ✓ tokens in volume_context', MODE, VOLUME], crossed: ['warning'] },
  {
    without: 'volumeLifecycleModes',
    notes: ['spec ✗ allows PVC-backed volumes, not inline volumes'],
    crossed: ['Ephemeral'],
  },
  { asked: 'kubelet 1.34', notes: [`${TOGGLE} ✗ ignored by kubelet 1.34`, MODE, VOLUME], crossed: ['tokens'] },
]

const flatten = (steps: readonly TraceStep[] = []): TraceStep[] => steps.flatMap(one => [one, ...flatten(one.steps)])

for (const { without, asked = '', notes, crossed } of CASES) {
  test(`a mount marks only what decides: ${notes.join(', ')}`, () => {
    const files = editorFiles('mounts').map(({ uri, text }) => ({
      uri,
      text: text.replace('OnMont', 'OnMount').replace(`${without}:`, '#'),
    }))
    const answers = explain(files, `mount shop/web volume creds ${asked}`)
    const shown = files.flatMap(({ uri, text }) => {
      const keys = text.split('\n').map(line => /\w+/.exec(line)?.[0])
      return (buildMarksByUri(answers).get(uri)?.notes ?? []).map(note => `${keys[note.line]} ${note.text}`)
    })
    assert.deepEqual(shown, notes)
    const failed = flatten(answers[0]?.trace).filter(({ result }) => result === 'no-match')
    assert.deepEqual(
      failed.map(({ label }) => label),
      crossed,
    )
  })
}

test.each(['', 'kubelet 1.34', 'apiserver 1.34'])(
  'the reason of a mount "%s" links to the field for its tokens',
  asked => {
    const files = editorFiles('mounts').map(({ uri, text }) => ({ uri, text: text.replace('OnMont', 'OnMount') }))
    const [answer = assert.fail()] = explain(files, `mount shop/web volume creds ${asked}`)
    const { uri, range } = listCauses(answer)[0]?.place ?? assert.fail()
    const line = files.find(file => file.uri === uri)?.text.split('\n')[range.start.line]
    assert.match(line ?? '', new RegExp(TOGGLE))
  },
)
