import type { ExtensionContext } from 'vscode'
import { activateExtension } from './extension.ts'

/** With Node, the server is a separate process. */
export function activate(context: ExtensionContext): void {
  activateExtension(context, {
    async open(options) {
      const { LanguageClient, TransportKind } = await import('./language-client.node.ts')
      // This script starts the bundle with a code cache.
      const module = context.asAbsolutePath('server/bin/whichrule-language-server.cjs')
      const client = new LanguageClient('whichrule', 'Whichrule', { module, transport: TransportKind.ipc }, options)
      return { client, end: () => client.dispose() }
    },
    reads: ({ scheme }) => scheme === 'file',
    runsPrograms: true,
  })
}
