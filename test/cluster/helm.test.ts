/** Checks the expected output in test/support/helm against the real Helm. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished, test } from 'vitest'
import { expressionChart, objectsIn, type Texts } from '../support/helm/charts.ts'
import { FUNCTIONS, LANGUAGE } from '../support/helm/expressions.ts'
import { INSTALLATIONS } from '../support/helm/installations.ts'
import { pathWithRenderers } from './control-plane/renderers.ts'

const PATH = await pathWithRenderers()

function template(texts: Texts, values: readonly string[] = []) {
  const cwd = mkdtempSync(join(tmpdir(), 'whichrule-helm-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  for (const [path, text] of Object.entries(texts)) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true })
    writeFileSync(join(cwd, path), text)
  }
  const options = values.flatMap(value => [value in texts ? '--values' : '--set', value])
  const args = ['template', 'web', './shop', '-n', 'prod', '--kube-version', '1.34.0', '--include-crds', ...options]
  return spawnSync('helm', args, { cwd, env: { ...process.env, PATH }, encoding: 'utf8' })
}

for (const [expression, result] of [...LANGUAGE, ...FUNCTIONS]) {
  test(expression, () => {
    const { status, stdout, stderr } = template(expressionChart(expression))
    if (result === undefined) assert.match(`${status} ${stderr}`, /^1 Error: .*shop\/templates/s)
    else assert.deepEqual(objectsIn([stdout]), [JSON.stringify({ result })], stderr)
  })
}

for (const { title, files, values, objects } of INSTALLATIONS) {
  test(title, () => {
    const { status, stdout, stderr } = template(files, values)
    assert.equal(status, 0, stderr)
    assert.deepEqual(objectsIn([stdout]), objectsIn(objects.map(object => JSON.stringify(object))))
  })
}
