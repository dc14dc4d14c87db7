/**
 * The benchmark's baseline: a minimal language server. After each edit, it parses the whole file with the `yaml`
 * package and validates it against the compiled schema.
 */
import { createConnection, type Diagnostic, ProposedFeatures, TextDocumentSyncKind } from 'vscode-languageserver/node'
import { isMap, isSeq, LineCounter, type Node, parseDocument } from 'yaml'
import { NetworkPolicy } from '../../server/src/generated/validators.js'

const connection = createConnection(ProposedFeatures.all)

function check(text: string): Diagnostic[] {
  const lines = new LineCounter()
  const document = parseDocument(text, { lineCounter: lines })
  const at = (offset: number) => {
    const { line, col } = lines.linePos(offset)
    return { line: line - 1, character: col - 1 }
  }
  if (NetworkPolicy(document.toJS())) return []
  return (NetworkPolicy.errors ?? []).map(({ instancePath, keyword }) => {
    let node = document.contents as Node | null
    for (const step of instancePath.split('/').slice(1)) {
      const next = isMap(node) || isSeq(node) ? node.get(isSeq(node) ? Number(step) : step, true) : null
      node = (next as Node | null) ?? node
    }
    const [start, end] = node?.range ?? [0, 0]
    return { range: { start: at(start), end: at(end) }, message: keyword }
  })
}

connection.onInitialize(() => ({ capabilities: { textDocumentSync: TextDocumentSyncKind.Full } }))
const publish = ({ uri, version }: { uri: string; version: number }, text: string) =>
  connection.sendDiagnostics({ uri, version, diagnostics: check(text) })
connection.onDidOpenTextDocument(({ textDocument }) => void publish(textDocument, textDocument.text))
connection.onDidChangeTextDocument(
  ({ textDocument, contentChanges }) => void publish(textDocument, contentChanges[0]?.text ?? ''),
)
connection.listen()
