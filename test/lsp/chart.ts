import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { onTestFinished } from 'vitest'
import type { CodeLens, Hover, Location, MarkupContent } from 'vscode-languageserver'
import { createNodeEnvironment } from '../../server/src/lsp/node/node-host.ts'
import type { CurrentTarget, ExplainResult, SelectedTarget } from '../../server/src/lsp/protocol.ts'
import { startClient } from '../support/lsp/client.ts'
import { provideFiles } from './provide-files.ts'

export const POLICY = 'shop/templates/policy.yaml'
export const RBAC = 'shop/templates/rbac.yaml'
export const WORKLOADS = 'shop/templates/workloads.yaml'
export const HELPERS = 'shop/templates/_helpers.tpl'
export const VALUES = 'shop/values.yaml'

/** An editor with a copy of test/editor/chart and further files. In a browser, the server gets all files from the client. */
export async function openChart(files: Record<string, string | Uint8Array> = {}, where: 'node' | 'browser' = 'node') {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-chart-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  cpSync(fileURLToPath(new URL('../editor/chart', import.meta.url)), folder, { recursive: true })
  const write = (path: string, content: string | Uint8Array) => {
    mkdirSync(join(folder, path, '..'), { recursive: true })
    writeFileSync(join(folder, path), content)
  }
  for (const [path, content] of Object.entries(files)) write(path, content)
  const root = pathToFileURL(folder).href
  const client = await startClient(
    {
      host: where === 'node' ? createNodeEnvironment(undefined) : {},
      workspaceFolders: [root],
      initializationOptions: { codeLens: true, commands: true, files: where === 'browser' },
    },
    connection => provideFiles(connection, () => [root]),
  )
  const uriOf = (path: string) => `${root}/${path}`
  const texts = new Map<string, string>()
  const textOf = (path: string) => texts.get(path) ?? readFileSync(join(folder, path), 'utf8')
  /** Opens a file, and replaces a part of it without saving. */
  const edit = (path: string, from = '', to = '') => {
    texts.set(path, textOf(path).replace(from, to))
    client.open(textOf(path), uriOf(path))
  }
  const ask = <R>(method: string, path: string, params: object = {}) => {
    if (!texts.has(path)) edit(path)
    return client.connection.sendRequest<R>(method, { textDocument: { uri: uriOf(path) }, ...params })
  }
  const current = (path: string) => ask<CurrentTarget>('whichrule/currentTarget', path)
  /** "shop/values.yaml:3" */
  const placeOf = ({ uri, range }: Location) => `${uri.slice(root.length + 1)}:${range.start.line + 1}`
  const positionOf = (path: string, part: string) => {
    const before = textOf(path).slice(0, textOf(path).lastIndexOf(part)).split('\n')
    return { line: before.length - 1, character: before.at(-1)?.length ?? 0 }
  }
  return {
    ...{ client, uriOf, textOf, edit, ask, current, placeOf, positionOf },
    select: (path: string, selection: SelectedTarget | null) => ask('whichrule/selectTarget', path, { selection }),
    /** Changes a file on the disk, and waits until the server has read it. */
    async save(path: string, content: string | Uint8Array) {
      write(path, content)
      const count = client.asked.length
      await client.connection.sendNotification('workspace/didChangeWatchedFiles', {
        changes: [{ uri: uriOf(path), type: 2 }],
      })
      while (client.asked.length === count) await new Promise(resolve => setImmediate(resolve))
    },
    async explain(path: string, request: string) {
      const result = await ask<ExplainResult>('whichrule/explain', path, { request })
      const explanation = result && 'answers' in result ? result.answers[0]?.explanations[0] : undefined
      if (!explanation || !('allowed' in explanation.outcome)) throw new Error(JSON.stringify(result))
      return { ...explanation, allowed: explanation.outcome.allowed }
    },
    async problems(path: string) {
      await current(path)
      const report = await client.pull(undefined, uriOf(path))
      return report.kind === 'full' ? report.items.map(({ code, range }) => `${range.start.line + 1} ${code}`) : []
    },
    async lenses(path: string) {
      await current(path)
      const lenses = await ask<CodeLens[]>('textDocument/codeLens', path)
      const resolve = (lens: CodeLens) => client.connection.sendRequest<CodeLens>('codeLens/resolve', lens)
      return (await Promise.all(lenses.map(resolve))).map(({ command }) => command?.title)
    },
    /** The diagnostics come first, as in an editor, because a hover does not wait until a chart is rendered. */
    async hover(path: string, part: string) {
      await current(path)
      await client.pull(undefined, uriOf(path))
      const hover = await ask<Hover | null>('textDocument/hover', path, { position: positionOf(path, part) })
      return (hover?.contents as MarkupContent | undefined)?.value ?? ''
    },
    definition: async (path: string, part: string) =>
      (await ask<Location[]>('textDocument/definition', path, { position: positionOf(path, part) })).map(placeOf),
  }
}
