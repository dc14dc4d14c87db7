/** Applies examples with kubectl, as dry runs. */
import assert from 'node:assert/strict'
import { mkdtempSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Cluster } from '../control-plane/cluster.ts'
import { type Example, isCustomResource } from './examples.ts'

/** kubectl's error for each example that it rejects. */
export async function findApplyErrors(cluster: Cluster, examples: readonly Example[]): Promise<Map<Example, string>> {
  const namespaces = new Set(
    examples.flatMap(({ manifests }) => manifests.flatMap(one => one.metadata?.namespace ?? [])),
  )
  for (const name of namespaces)
    await cluster.request({ method: 'POST', path: '/api/v1/namespaces', body: { metadata: { name } } })
  const errors = await applyTogether(
    cluster,
    examples.filter(({ before }) => before === undefined),
  )
  for (const example of examples) {
    if (example.before === undefined) continue
    const created = await cluster.kubectl(['apply', '--filename=-'], { input: example.before })
    assert.equal(created.status, 0, created.stderr)
    errors.push(...(await applyTogether(cluster, [example])))
    await cluster.kubectl(['delete', '--filename=-'], { input: example.before })
  }
  return new Map(errors)
}

/** One run for all is much faster than one for each. */
async function applyTogether(cluster: Cluster, examples: readonly Example[]): Promise<[Example, string][]> {
  const folder = mkdtempSync(join(cluster.folder, 'examples-'))
  for (const [i, { text }] of examples.entries()) writeFileSync(join(folder, `${i}.yaml`), text)
  const options = { cwd: folder, timeout: 240_000 }
  const { status, stderr } = await cluster.kubectl(['apply', '--dry-run=server', '--filename=.'], options)
  assert.notEqual(status, 'killed')
  return splitErrors(stderr).map(error => {
    // A single error does not always name its file.
    const example = examples[examples.length === 1 ? 0 : Number(/"(\d+)\.yaml"/.exec(error)?.[1])]
    assert(example, `This error is about no example: ${error}`)
    return [example, error]
  })
}

/** The server's errors start a line. Those that kubectl finds by reading the files can be a list with commas. */
const ERROR_START = /^(?=Error|error|The |Warning|\[)|(?:^|, )(?=unable to |resource mapping |error validating ")/m

/** An example can have a custom resource next to other objects, which kubectl still applies. */
function isMissingDefinition(error: string): boolean {
  const apiVersion = /no matches for kind "\w+" in version "(.*?)"/.exec(error)?.[1]
  return apiVersion !== undefined && isCustomResource({ apiVersion })
}

const splitErrors = (stderr: string): string[] =>
  stderr
    .split(ERROR_START)
    .map(error => error.replace(/\s+/g, ' ').trim())
    .filter(error => error !== '' && !/^(Warning|W\d{4} )/.test(error) && !isMissingDefinition(error))
