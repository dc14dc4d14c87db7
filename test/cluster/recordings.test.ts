/** The files in test/cases/rendered are what the real kubectl and kustomize print. UPDATE_RECORDINGS=1 writes them again. */
import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished, test, vi } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { command } from '../../scripts/install/command.ts'
import { runKustomize } from '../../server/src/node/targets/external.ts'
import { BUILT_EXACTLY, MOVED_CHARTS, REJECTED, WITH_UNKNOWN_CHANGES } from '../support/kustomize/building.ts'
import { ALL_OVERLAY_PROJECTS, type OverlayProject, recordingName } from '../support/kustomize/overlays.ts'
import { RECORDINGS, readRecording, recordingFile } from '../support/recordings.ts'
import { findProgram } from './control-plane/programs.ts'
import { pathWithRenderers } from './control-plane/renderers.ts'

const PATH = await pathWithRenderers()

const KUSTOMIZE = await findProgram('kustomize')

/** The kustomize in kubectl 1.34 cannot run Helm 4. */
const buildWithCharts = (folder: string, cwd: string) =>
  command(KUSTOMIZE, ['build', '--enable-helm', folder], { cwd, env: { PATH } })

const renderersOf = (projects: readonly OverlayProject[], build: typeof runKustomize) =>
  projects.flatMap(project =>
    project.overlays.map(folder => [recordingName(project, folder), () => build(folder, write(project))] as const),
  )

const renderers = new Map([
  ...renderersOf(ALL_OVERLAY_PROJECTS, runKustomize),
  ...renderersOf([...BUILT_EXACTLY, ...MOVED_CHARTS, ...WITH_UNKNOWN_CHANGES], buildWithCharts),
])

for (const [name, render] of renderers) {
  test(`the recording of ${name} is current`, async () => {
    vi.stubEnv('PATH', PATH)
    const text = await render()
    if (process.env.UPDATE_RECORDINGS === '1') writeFileSync(`${RECORDINGS}/${recordingFile(name)}`, text)
    assert.deepEqual(parseObjects(text), parseObjects(readRecording(name).text))
  })
}

for (const { project, error } of REJECTED)
  test(`kustomize rejects ${project.title}`, () => assert.rejects(buildWithCharts('prod', write(project)), error))

test('each recording belongs to one target', () => {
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
