/** Compares the releases of our own helmfiles with `helmfile template`. Never add a foreign one, because helmfile runs its hooks. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished, test } from 'vitest'
import { objectsIn } from '../support/helm/charts.ts'
import { ECHO_CHART, renderCase } from '../support/helmfile.ts'
import { HELMFILE_CASES, type HelmfileCase } from '../support/helmfile-cases.ts'
import { findProgram } from './control-plane/programs.ts'

const [helm, helmfile] = [await findProgram('helm'), await findProgram('helmfile')]

function template({ files, environment = 'default' }: HelmfileCase) {
  const cwd = mkdtempSync(join(tmpdir(), 'whichrule-helmfile-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  for (const [path, text] of Object.entries({ ...files, ...ECHO_CHART })) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true })
    writeFileSync(join(cwd, path), text)
  }
  const args = ['--quiet', '--helm-binary', helm, '--environment', environment, 'template', '--skip-deps']
  // Without the user's home folder, no kubeconfig sets a namespace, and no Helm plugin runs.
  return spawnSync(helmfile, args, { cwd, env: { PATH: process.env.PATH, HOME: cwd }, encoding: 'utf8' })
}

for (const helmfileCase of HELMFILE_CASES) {
  test(helmfileCase.title, () => {
    const { status, stdout, stderr } = template(helmfileCase)
    assert.equal(status, 0, stderr)
    assert.deepEqual(renderCase(helmfileCase), objectsIn([stdout]))
  })
}
