import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { root } from '../../scripts/paths.ts'
import { schemasByKind } from '../../server/src/analyzers/schemas.ts'
import { median } from './median.ts'
import { type Edit, startServer } from './server.ts'
import type { Workload } from './workloads.ts'

/** The arguments of Node that start a server. */
export const SERVERS = {
  whichrule: [`${root}/server/bin/whichrule.mjs`, 'lsp', '--stdio'],
  floor: [`${root}/test/bench/floor.ts`, '--stdio'],
}

/** Milliseconds of CPU and MiB. */
interface Measured {
  start: number
  open: number
  edit: number
  peak: number
}

const MAX_EDITS = 80
/** Milliseconds of CPU after which a slow server has edited enough. */
const ENOUGH = 3_000

export async function measureEdits(
  { files, open: names, schema, from, to }: Workload,
  args: readonly string[],
): Promise<Measured> {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-bench-'))
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
    const [[name, text] = ['', '']] = Object.entries(files)
    const server = await startServer(args, folder, yamlSettings(schema))
    const uriOf = (name: string) => pathToFileURL(join(folder, name)).href
    let open = 0
    for (const one of names ?? [name]) open += await server.open(uriOf(one), files[one] ?? '')
    const edits: number[] = []
    for (let spent = 0; edits.length < MAX_EDITS && (spent < ENOUGH || edits.length < 4); spent += edits.at(-1) ?? 0) {
      const { edit, after } = toggle(text, from, to, edits.length % 2 === 1)
      edits.push(await server.edit(uriOf(name), edit, after))
    }
    const peak = server.peak()
    await server.stop()
    return { start: server.start, open, edit: median(roundTrips(edits.slice(edits.length >> 1))), peak }
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** The mean of each edit and the one that reverts it, because only one of them may cause a problem. */
const roundTrips = (edits: readonly number[]): number[] =>
  edits.slice(1).map((edit, i) => (edit + (edits[i] ?? edit)) / 2)

/** The edit of the occurrence in the middle of the text, or `isBack`, the one that reverts it. */
export function toggle(text: string, from: string, to: string, isBack: boolean): { edit: Edit; after: string } {
  const at = text.indexOf(from, text.length / 3)
  const before = text.slice(0, at)
  const edit = {
    line: before.split('\n').length - 1,
    character: at - before.lastIndexOf('\n') - 1,
    length: isBack ? to.length : from.length,
    newText: isBack ? from : to,
  }
  return { edit, after: isBack ? text : before + to + text.slice(at + from.length) }
}

/** One schema for the edited file, which is the best case of yaml-language-server. */
function yamlSettings(schema: Workload['schema']) {
  const found = Object.values(schemasByKind).flatMap(schemas => schemas[schema] ?? [])
  const file = join(tmpdir(), `whichrule-bench-${schema}.json`)
  writeFileSync(file, JSON.stringify(found[0]))
  return { yaml: { validate: true, schemaStore: { enable: false }, schemas: { [pathToFileURL(file).href]: '*.yaml' } } }
}
