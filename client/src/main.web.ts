import { type ExtensionContext, Uri } from 'vscode'
import { activateExtension } from './extension.ts'

declare const Worker: new (url: string) => { terminate(): void }

/** In a browser, the server is a worker. */
export function activate(context: ExtensionContext): void {
  activateExtension(context, {
    async open(options) {
      const { LanguageClient } = await import('vscode-languageclient/browser')
      const worker = new Worker(Uri.joinPath(context.extensionUri, 'server/dist/lsp/server.js').toString(true))
      // The worker itself, not a function that returns it: VS Code's Worker is not an instance of the global Worker.
      const client = new LanguageClient('whichrule', 'Whichrule', worker as never, options)
      return { client, end: () => client.dispose().finally(() => worker.terminate()) }
    },
    reads: () => false,
    runsPrograms: false,
  })
}
