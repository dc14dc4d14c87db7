/** The files in test/cases/rendered are what the real kubectl prints. UPDATE_RECORDINGS=1 writes them again. */
import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished, test, vi } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { runKustomize } from '../../server/src/node/deployments/external.ts'
import { RECORDINGS, readRecording, recordingFile } from '../recordings.ts'
import { ALL_OVERLAY_PROJECTS, type OverlayProject, recordingName } from '../unit/features/overlays.ts'
import { pathWithRenderers } from './control-plane/renderers.ts'

const PATH = await pathWithRenderers()

const renderers = new Map(
  ALL_OVERLAY_PROJECTS.flatMap(project =>
    project.overlays.map(
      folder => [recordingName(project, folder), () => runKustomize(folder, write(project))] as const,
    ),
  ),
)

for (const [name, render] of renderers) {
  test(`the recording of ${name} is current`, async () => {
    vi.stubEnv('PATH', PATH)
    const text = await render()
    if (process.env.UPDATE_RECORDINGS === '1') writeFileSync(`${RECORDINGS}/${recordingFile(name)}`, text)
    assert.deepEqual(parseObjects(text), parseObjects(readRecording(name).text))
  })
}

test('each recording belongs to one deployment', () => {
  assert.deepEqual(readdirSync(RECORDINGS).sort(), [...renderers.keys()].map(recordingFile).sort())
})

/** Versions of the programs differ in empty lines and empty documents. */
const parseObjects = (text: string): unknown[] => parseAllDocuments(text).flatMap(document => document.toJS() ?? [])

function write({ texts }: OverlayProject): string {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-overlays-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const { uri, text } of texts) {
    mkdirSync(dirname(join(folder, uri)), { recursive: true })
    writeFileSync(join(folder, uri), text)
  }
  return folder
}
