const vscode = require('vscode')

const { CodeLens, CompletionItem, Diagnostic, Hover, Range, SnippetString, TextEdit, commands, languages, workspace } =
  vscode

/**
 * Like the real extension, this one is active before its server runs, and only has its API for schemas until then. A
 * command starts the server, so that a test decides which extension registers its providers first.
 */
exports.activate = context => {
  const contributors = []
  /** Returns the schema that another extension has for a file, as text. */
  const schemaOf = uri => {
    for (const { requestSchema, requestContent } of contributors) {
      const address = requestSchema(uri)
      if (address) return requestContent(address)
    }
    return undefined
  }
  const startServer = () => context.subscriptions.push(...registerProviders(), ...checkDocuments(schemaOf))
  context.subscriptions.push(commands.registerCommand('yaml.startServer', startServer))
  return {
    registerContributor: (scheme, requestSchema, requestContent) => {
      contributors.push({ scheme, requestSchema, requestContent })
      return true
    },
    schemaOf,
  }
}

const registerProviders = () => [
  languages.registerHoverProvider('yaml', { provideHover: () => new Hover('Text of the schema') }),
  languages.registerCodeLensProvider('yaml', {
    provideCodeLenses: () => [new CodeLens(new Range(0, 0, 0, 0), { title: 'Schema', command: 'yaml.showSchema' })],
  }),
  languages.registerOnTypeFormattingEditProvider(
    'yaml',
    { provideOnTypeFormattingEdits: (_, position) => [TextEdit.insert(position, '  ')] },
    '\n',
  ),
  languages.registerCompletionItemProvider('yaml', {
    provideCompletionItems(document) {
      if (!document.getText().includes('rules:')) return []
      const verbs = new CompletionItem('verbs')
      verbs.insertText = new SnippetString('verbs:\n  - $1')
      return [verbs]
    },
  }),
]

/** Asks for the schema of each YAML document, and reports an error on each line with a bracket that is never closed. */
function checkDocuments(schemaOf) {
  const collection = languages.createDiagnosticCollection('YAML')
  const check = document => {
    if (document.languageId !== 'yaml') return
    schemaOf(document.uri.toString())
    const lines = document.getText().split('\n')
    const ranges = lines.flatMap((text, line) => (text.endsWith('[') ? [new Range(line, 0, line, text.length)] : []))
    collection.set(
      document.uri,
      ranges.map(range => Object.assign(new Diagnostic(range, 'never closed'), { source: 'YAML' })),
    )
  }
  workspace.textDocuments.forEach(check)
  return [
    collection,
    workspace.onDidOpenTextDocument(check),
    workspace.onDidChangeTextDocument(({ document }) => check(document)),
  ]
}
