import {
  CompletionItem,
  CompletionItemKind,
  type Disposable,
  type ExtensionContext,
  languages,
  Range,
  SnippetString,
  Uri,
  window,
  workspace,
} from 'vscode'
import { openSuggestions } from '../base/open-suggestions.ts'
import { isBlankDocumentAt } from './blank.ts'

interface Snippet {
  description: string
  body: string[]
  isFileTemplate?: boolean
  /** Trigger words, in addition to the snippet's kind and file name. */
  keywords?: string[]
}

/** A snippet for a whole object, with its trigger words: "network-policy", "networkpolicy". */
interface SnippetTemplate extends Snippet {
  name: string
  words: string[]
}

/**
 * Offers apiVersion and whole policies at the start of a YAML document, as long as the server is not running. The
 * snippets have no prefix, because VS Code would offer them at every word of every YAML file, and Enter after
 * "kind: Policy" or "- secrets" would insert one.
 */
export function registerTemplateCompletions(files: SnippetFiles): Disposable {
  let templatesPromise: Promise<SnippetTemplate[]> | undefined
  return languages.registerCompletionItemProvider('yaml', {
    async provideCompletionItems(document, { line, character }) {
      const typedText = document.lineAt(line).text.toLowerCase()
      if (!WORD.test(typedText)) return undefined
      templatesPromise ??= readTemplates(files)
      const matchingTemplates = (await templatesPromise).filter(({ words }) =>
        words.some(word => word.startsWith(typedText)),
      )
      const words = [FIRST_KEY.toLowerCase(), ...matchingTemplates.flatMap(template => template.words)]
      if (!isBlankDocumentAt(document.getText().split(/\r?\n/), line, words)) return undefined
      const range = new Range(line, 0, line, character)
      return [
        ...(FIRST_KEY.toLowerCase().startsWith(typedText) ? [firstKey(range)] : []),
        ...matchingTemplates.map((template, index) => itemOf(template, index, range)),
      ]
    },
  })
}

/** Matches a line that can be the start of a trigger word. */
const WORD = /^[a-z-]*$/

const FIRST_KEY = 'apiVersion'

/** After it is accepted, the server starts and suggests the values. */
function firstKey(range: Range): CompletionItem {
  const item = new CompletionItem(FIRST_KEY, CompletionItemKind.Field)
  item.insertText = `${FIRST_KEY}: `
  item.sortText = '0'
  item.range = range
  return item
}

/** Opens the values of the first key if the user is waiting for them while the server starts. */
export function suggestFirstValue(): void {
  const { document, selection } = window.activeTextEditor ?? {}
  if (!document || !selection?.isEmpty) return
  const { text } = document.lineAt(selection.active)
  if (text.startsWith(`${FIRST_KEY}:`) && selection.active.character === text.length) {
    openSuggestions()
  }
}

/** The items keep the order of the snippet files, as the server's do. VS Code would sort them by name. */
function itemOf({ name, words, description, body }: SnippetTemplate, index: number, range: Range): CompletionItem {
  const item = new CompletionItem({ label: name, description: 'Whichrule' }, CompletionItemKind.Snippet)
  item.insertText = new SnippetString(body.join('\n'))
  item.documentation = description
  item.filterText = words.join(' ')
  item.sortText = String(index + 1).padStart(4, '0')
  item.range = range
  return item
}

/** Snippet files, relative to the extension. */
interface SnippetFiles {
  uri: Uri
  paths: readonly string[]
}

/** The snippet files that the extension's package.json lists. */
export const snippetFilesOfExtension = ({ extensionUri, extension }: ExtensionContext): SnippetFiles => ({
  uri: extensionUri,
  paths: (extension.packageJSON as { contributes: { snippets: { path: string }[] } }).contributes.snippets.map(
    ({ path }) => path,
  ),
})

/** "NetworkPolicy, allow DNS" to "networkpolicy" */
const kindOf = (name: string): string => (/^[^ ,]+/.exec(name)?.[0] ?? '').toLowerCase()

/** "./snippets/audit-policy.json" to "audit-policy" */
const wordOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1, -'.json'.length)

async function readTemplates({ uri, paths }: SnippetFiles): Promise<SnippetTemplate[]> {
  const files = await Promise.all(
    paths.map(async path => {
      const text = new TextDecoder().decode(await workspace.fs.readFile(Uri.joinPath(uri, path)))
      const snippets = Object.entries(JSON.parse(text) as Record<string, Snippet>)
      return snippets.map(([name, snippet]) => ({
        ...snippet,
        name,
        words: [wordOf(path), kindOf(name), ...(snippet.keywords ?? [])],
      }))
    }),
  )
  return files.flat().filter(({ isFileTemplate }) => isFileTemplate)
}
