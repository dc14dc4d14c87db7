/** Finds out what `kubectl apply --dry-run=server` does with each of many files, in few runs. */
import assert from 'node:assert/strict'
import { mkdtempSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Cluster } from '../control-plane/cluster.ts'

export type ApplyResult = { readonly stored: unknown } | { readonly error: string }

/** Files per run. A larger run takes longer to repeat. */
const BATCH = 100

/** Each text has one object. The results are in the order of the texts. */
export async function applyDryRun(cluster: Cluster, texts: readonly string[]): Promise<ApplyResult[]> {
  const cwd = mkdtempSync(join(cluster.folder, 'objects-'))
  const files = texts.map((text, index) => {
    const file = `case-${index}.yaml`
    writeFileSync(join(cwd, file), text)
    return file
  })
  const batches = Array.from({ length: Math.ceil(files.length / BATCH) }, (_, index) =>
    applyFiles(cluster, cwd, files.slice(index * BATCH, (index + 1) * BATCH)),
  )
  const results = new Map((await Promise.all(batches)).flat())
  return files.map(file => results.get(file) ?? assert.fail(`kubectl said nothing about ${file}.`))
}

/** kubectl prints the objects only if no file fails, so it runs again without the files that its errors name. */
async function applyFiles(cluster: Cluster, cwd: string, files: readonly string[]): Promise<[string, ApplyResult][]> {
  const [first] = files
  if (first === undefined) return []
  const args = ['apply', '--dry-run=server', '--output=json', `--filename=${files.join()}`]
  const { status, stdout, stderr } = await cluster.kubectl(args, { cwd, timeout: 280_000 })
  assert.notEqual(status, 'killed', stderr)
  if (status === 0) {
    const output = JSON.parse(stdout)
    const objects: unknown[] = output.items ?? [output]
    assert.equal(objects.length, files.length)
    return files.map((file, index) => [file, { stored: objects[index] }])
  }
  const errors = splitErrors(stderr.replace(PATCH_INPUTS, ''))
  if (errors.size === 0 && files.length === 1) return [[first, { error: joinLines(stderr) }]]
  const results = [...errors].map(([file, error]): [string, ApplyResult] => [file, { error }])
  const rest = files.filter(file => !errors.has(file))
  // Some errors name no file. Halving finds the file that causes them.
  const middle = errors.size === 0 ? Math.ceil(rest.length / 2) : 0
  for (const part of [rest.slice(0, middle), rest.slice(middle)])
    results.push(...(await applyFiles(cluster, cwd, part)))
  return results
}

/** If kubectl cannot compute a patch, it prints three versions of the object before the reason. */
const PATCH_INPUTS = /(?:error when )?creating patch with:\noriginal:.*?\nfor:[ :]*/gs

/** The errors from reading the files share a line, so an error also ends where the next one starts. */
const ERROR = new RegExp(
  '(case-\\d+\\.yaml)"?: (?:(?:error when (?:patching )?)?"\\1": )?(.*?)' +
    '(?=$|; if you choose|, (?:error validating "|error parsing |unable to \\w+ "|resource mapping not found))',
  'gm',
)

const splitErrors = (stderr: string): Map<string, string> =>
  new Map([...stderr.matchAll(ERROR)].map(([, file = '', error = '']) => [file, error.trim()]))

/** kubectl prints a single error in another form, with a line for each field. */
const joinLines = (stderr: string): string =>
  stderr
    .replace(/^Warning: .*\n/gm, '')
    .replace(/ *\n\* /, ' ')
    .replaceAll('\n* ', ', ')
    .replaceAll('\n', ' ')
    .trim()
