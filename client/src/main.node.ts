import { type ExtensionContext, ExtensionMode } from 'vscode'
import { activateExtension } from './extension.ts'

/** The configuration "Server" in .vscode/launch.json attaches to this port. */
const INSPECTOR_PORT = 6009

/** With Node, the server is a separate process. */
export function activate(context: ExtensionContext): void {
  activateExtension(context, {
    async open(options) {
      const { loadNodeClient } = await import('./language-client.ts')
      const { LanguageClient, TransportKind } = await loadNodeClient()
      // This script starts the bundle with a code cache.
      const module = context.asAbsolutePath('server/bin/whichrule-language-server.cjs')
      const run = { module, transport: TransportKind.ipc }
      // The language client chooses `debug` if the extension host runs in a debugger.
      const inspected = {
        ...run,
        module: context.asAbsolutePath('server/dist/lsp/server.js'),
        options: { execArgv: [`--inspect=${INSPECTOR_PORT}`] },
      }
      const debug = context.extensionMode === ExtensionMode.Development ? inspected : run
      const client = new LanguageClient('whichrule', 'Whichrule', { run, debug }, options)
      return { client, end: () => client.dispose() }
    },
    reads: ({ scheme }) => scheme === 'file',
    runsPrograms: true,
  })
}
