/** Compares what VS Code's providers return for files without a policy, before and after the server starts. */
import assert from 'node:assert/strict'
import childProcess from 'node:child_process'
import { before, describe, it } from 'mocha'
import {
  type CompletionItem,
  CompletionItemKind,
  type CompletionList,
  commands,
  languages,
  Range,
  type TextDocument,
  WorkspaceEdit,
  workspace,
} from 'vscode'
import type { InitializeResult, ServerCapabilities } from 'vscode-languageserver'
import { open, rangeOf, reported } from './editor.ts'

/** The capabilities of the server, once it has started. */
let capabilities: ServerCapabilities | undefined
const { fork } = childProcess
childProcess.fork = (...args: readonly unknown[]) => {
  const child: childProcess.ChildProcess = Reflect.apply(fork, childProcess, args)
  return child.on('message', ({ result }: { result?: Partial<InitializeResult> }) => {
    if (result?.serverInfo?.name === 'whichrule') capabilities = result.capabilities
  })
}

type Probe = (document: TextDocument) => unknown

const execute = (command: string, ...args: unknown[]) =>
  commands.executeCommand(`vscode.${command}`, ...args).then(undefined, (error: Error) => error.message)

const positionIn = (document: TextDocument) => rangeOf(document, 'debug').end
const rangeOfAll = (document: TextDocument) => new Range(0, 0, document.lineCount, 0)

const forDocument =
  (command: string): Probe =>
  document =>
    execute(command, document.uri)
const atPosition =
  (command: string, ...args: unknown[]): Probe =>
  document =>
    execute(command, document.uri, positionIn(document), ...args)
const inRange =
  (command: string): Probe =>
  document =>
    execute(command, document.uri, rangeOfAll(document))

/** VS Code also suggests the words of other open files, and the policy is only open afterwards. */
async function listSuggestions(document: TextDocument) {
  const { items } = (await atPosition('executeCompletionItemProvider')(document)) as CompletionList
  const words = document.getText().split(/[^\w:.-]+|:/)
  const isWordOfOtherFile = ({ kind, label }: CompletionItem) =>
    kind === CompletionItemKind.Text && !words.includes(`${label}`)
  return items
    .filter(item => !isWordOfOtherFile(item))
    .map(({ label }) => label)
    .sort()
}

/** The text of the error differs, because VS Code has its own if there is no provider. */
async function canRename(document: TextDocument): Promise<boolean> {
  const result = await atPosition('executeDocumentRenameProvider', 'other')(document)
  return result instanceof WorkspaceEdit && result.size > 0
}

/** The probe for each capability that the server has, or must not have. Those without a provider in VS Code have none. */
const PROBES: Partial<Record<keyof ServerCapabilities, Probe | undefined>> = {
  codeActionProvider: inRange('executeCodeActionProvider'),
  codeLensProvider: forDocument('executeCodeLensProvider'),
  completionProvider: listSuggestions,
  definitionProvider: atPosition('executeDefinitionProvider'),
  diagnosticProvider: ({ uri }) => languages.getDiagnostics(uri),
  documentHighlightProvider: atPosition('executeDocumentHighlights'),
  documentOnTypeFormattingProvider: atPosition('executeFormatOnTypeProvider', '\n', { tabSize: 2, insertSpaces: true }),
  documentSymbolProvider: forDocument('executeDocumentSymbolProvider'),
  foldingRangeProvider: forDocument('executeFoldingRangeProvider'),
  hoverProvider: atPosition('executeHoverProvider'),
  inlayHintProvider: inRange('executeInlayHintProvider'),
  referencesProvider: atPosition('executeReferenceProvider'),
  renameProvider: canRename,
  experimental: undefined,
  positionEncoding: undefined,
  textDocumentSync: undefined,
  workspace: undefined,
}

/** The language of each file. */
const FILES = { 'settings.yaml': 'yaml', 'service.yaml': 'yaml', 'chart/templates/config-map.yaml': 'helm' }

type Results = Record<string, Record<string, unknown>>

async function probeFiles(): Promise<Results> {
  const results: Results = {}
  for (const [path, language] of Object.entries(FILES)) {
    const document = await open(path)
    assert.equal(document.languageId, language)
    const ofFile: Record<string, unknown> = {}
    for (const [name, probe] of Object.entries(PROBES)) ofFile[name] = await probe?.(document)
    results[path] = JSON.parse(JSON.stringify(ofFile))
  }
  return results
}

describe('files without a policy', () => {
  let withoutServer: Results
  let withServer: Results

  before(async () => {
    // A chart's template would start the server.
    await workspace.getConfiguration('whichrule').update('enable', false)
    await open('settings.yaml')
    await commands.executeCommand('yaml.startServer')
    withoutServer = await probeFiles()
    assert.equal(capabilities, undefined, 'the server has not started yet')
    await workspace.getConfiguration('whichrule').update('enable', undefined)
    await reported(await open('role.yaml'))
    withServer = await probeFiles()
  })

  it('are probed for each capability of the server', () => {
    assert.ok(capabilities?.hoverProvider)
    assert.deepEqual(
      Object.keys(capabilities).filter(name => !(name in PROBES)),
      [],
    )
  })

  it("have folds, and the other extension's indentation", () => {
    for (const { foldingRangeProvider } of Object.values(withServer))
      assert.ok(Array.isArray(foldingRangeProvider) && foldingRangeProvider.length > 0)
    assert.match(JSON.stringify(withServer['settings.yaml']?.documentOnTypeFormattingProvider), /"newText":" {2}"/)
  })

  it('behave the same with and without the server', () => assert.deepEqual(withServer, withoutServer))
})
