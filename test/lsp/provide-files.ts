import type { ProtocolConnection } from 'vscode-languageserver'
import { nodeFiles } from '../../server/src/lsp/node/node-files.ts'
import { FileRequest, FilesRequest } from '../../server/src/lsp/protocol.ts'

/** Answers a server's requests for the files of real folders, as the extension does in a browser. */
export function provideFiles(connection: ProtocolConnection, listFolders: () => readonly string[]): void {
  connection.onRequest(FilesRequest, async () => ({ uris: [...(await nodeFiles.list(listFolders()))] }))
  connection.onRequest(FileRequest, async ({ uri }) => {
    const content = await nodeFiles.read(uri)
    if (content === undefined) return null
    return typeof content === 'string' ? { text: content } : { base64: Buffer.from(content).toString('base64') }
  })
}
