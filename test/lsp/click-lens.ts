/** Clicks "Explain match" over the protocol, and builds the page with the extension's code. */
import assert from 'node:assert/strict'
import { pathToFileURL } from 'node:url'
import { CodeLensRequest, CodeLensResolveRequest, type Position } from 'vscode-languageserver'
import { buildAnswerContent } from '../../client/src/explain/content.ts'
import { toExplainedState, visibleExplanations } from '../../client/src/explain/explained.ts'
import { answerHtml } from '../../client/src/explain/page.ts'
import { createNodeEnvironment } from '../../server/src/lsp/node/node-host.ts'
import {
  type ExplainParams,
  ExplainRequest,
  FieldChoicesRequest,
  type FormField,
  SampleRequest,
} from '../../server/src/lsp/protocol.ts'
import { folderWith } from '../support/cli/in-process.ts'
import { startClient, type TestClient } from '../support/lsp/client.ts'

export type Page = Awaited<ReturnType<typeof showPage>>

/** Starts a server in a folder with these files. The result opens a file, and lists its lenses. */
export async function openFolder(files: Record<string, string>) {
  const folder = pathToFileURL(folderWith(files)).href
  const client = await startClient({
    workspaceFolders: [folder],
    host: createNodeEnvironment(undefined),
    configuration: () => ({ codeLens: true }),
  })
  return async (path: string) => {
    const uri = `${folder}/${path}`
    client.open(files[path] ?? '', uri)
    const positions = await listLensPositions(client, uri)
    return positions.map(position => ({ uri, line: position.line, click: () => click(client, uri, position) }))
  }
}

async function listLensPositions({ connection }: TestClient, uri: string): Promise<Position[]> {
  const lenses = (await connection.sendRequest(CodeLensRequest.type, { textDocument: { uri } })) ?? []
  const resolved = await Promise.all(lenses.map(lens => connection.sendRequest(CodeLensResolveRequest.type, lens)))
  return resolved.filter(({ command }) => command?.title === 'Explain match').map(({ range }) => range.start)
}

/** Returns undefined if the object has no sample request. The editor then opens the text box. */
async function click(client: TestClient, uri: string, position: Position): Promise<Page | undefined> {
  const textDocument = { uri }
  const sample = await client.connection.sendRequest(SampleRequest, { textDocument, position })
  if (sample?.request === undefined) return undefined
  const { request, document, objectIndex, objectName } = sample
  return await showPage(client, { textDocument, request, document, objectIndex, objectName })
}

async function showPage(client: TestClient, params: ExplainParams) {
  const { request, textDocument } = params
  const response = await client.connection.sendRequest(ExplainRequest, params)
  assert.ok(response && 'answers' in response, `${request}: ${JSON.stringify(response)}`)
  const state = toExplainedState({ ...textDocument, request, row: params.row }, response)
  const content = buildAnswerContent(state)
  const verdicts = 'verdicts' in content ? content.verdicts : []
  return {
    request,
    fields: response.fields ?? [],
    explanations: visibleExplanations(state),
    verdicts,
    headlines: verdicts.map(({ headline, qualifier }) => `${headline} ${qualifier}`.trimEnd()),
    sentences: verdicts.flatMap(({ causes, reasonNotes }) => [...causes.map(cause => cause.sentence), ...reasonNotes]),
    html: answerHtml(state, false),
    listChoices: (field: FormField['id']) => client.connection.sendRequest(FieldChoicesRequest, { ...params, field }),
    client,
    params,
  }
}

/** Shows the page after a change of the request or the installation. */
export const askAgain = ({ client, params }: Page, changes: Partial<ExplainParams>): Promise<Page> =>
  showPage(client, { ...params, ...changes })
