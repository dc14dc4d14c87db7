/** Finds the labels that namespaces get from commands, and from manifests that no build has, such as a here-document. */

import { once } from '../../base/memoize.ts'
import type { NamedText } from '../search-scope.ts'
import { readNestedLines, searchText, type TextMatch, withoutLineComments } from './search.ts'

/** The words that a part of a command can be. Undefined if a variable leaves that open. */
type Words = readonly string[] | undefined

export interface StatedLabel {
  /** "setup.sh:3" */
  place: string
  /** A command also changes a Namespace that has a manifest. */
  isCommand: boolean
  namespaces: Words | 'all'
  keys: Words
  /** 'name': each namespace gets its own name as the value. */
  values: Words | 'name'
}

export function findNamespaceLabels(file: NamedText): StatedLabel[] {
  const getVariables = once(() => readVariables(file))
  const resolve = (word: string) => resolveWord(word, getVariables)
  const toLabels = (place: string, isCommand: boolean, { names, pairs }: Labeling) =>
    pairs.map(([key, value]): StatedLabel => {
      const namespaces = names === 'all' ? names : resolveAll(names, resolve)
      const isOwnName = names !== 'all' && names.some(name => isVariable(name) && isSameVariable(name, value))
      return { place, isCommand, namespaces, keys: resolve(key), values: isOwnName ? 'name' : resolve(value) }
    })
  return READERS.flatMap(({ start, isCommand, read }) =>
    searchText(file, start).flatMap(match => toLabels(match.place, isCommand, read(match, file))),
  )
}

/** Namespaces and their labels, as they are written. */
interface Labeling {
  names: readonly string[] | 'all'
  pairs: readonly (readonly [key: string, value: string])[]
}

const READERS: readonly { start: RegExp; isCommand: boolean; read(match: TextMatch, file: NamedText): Labeling }[] = [
  { start: /(?<=[ \t"'])label(?=[ \t"'])/g, isCommand: true, read: readLabelCommand },
  { start: /\bpatch (?:ns|namespaces?)[ /]/g, isCommand: true, read: readPatchCommand },
  { start: /\bkind["']?: ["']?Namespace\b/g, isCommand: false, read: readManifest },
  { start: /\bmanagedNamespaceMetadata:/g, isCommand: false, read: readArgoMetadata },
]

/** Removes the spaces in expressions such as "{{ name }}", so that each is one word. */
const joinExpressions = (text: string): string =>
  text.replace(/\{\{[^{}\n]*\}\}|\$\([^()\n]*\)/g, expression => expression.replace(/[\s"',|]/g, ''))

/** Also splits a program's list of arguments. */
const splitWords = (text: string): string[] =>
  text
    .replace(/["']/g, '')
    .split(/[\s,[\]]+/)
    .filter(word => word !== '')

const readCommandLine = (text: string): string =>
  joinExpressions(withoutLineComments(text).replace(/[\\`]\n/g, ' ')).split('\n')[0] ?? ''

const RESOURCE = /^(?:ns|namespaces?)(?:\/|$)/i

const FLAGS_WITH_VALUE = ['--context', '--kubeconfig', '-n', '--namespace', '-o', '--output', '-l', '--selector', '-f']

function readLabelCommand({ before, after }: TextMatch): Labeling {
  const words = splitWords(readCommandLine(after).split(/[;|&>]|["']\]/)[0] ?? '')
  const labelArguments = listArguments(words)
  // With "-f -", an earlier command of the pipeline prints the Namespace.
  const subject = words.includes('-f')
    ? listArguments(splitWords(joinExpressions(before).split('|')[0] ?? ''))
    : labelArguments
  const start = subject.findIndex(word => RESOURCE.test(word))
  if (start < 0) return { names: [], pairs: [] }
  const names = subject.slice(start).flatMap(word => (word.includes('=') ? [] : word.replace(RESOURCE, '') || []))
  const pairs = labelArguments.filter(word => word.includes('=')).map(word => word.split('=', 2) as [string, string])
  // A variable can also have the whole label.
  const last = names.at(-1) ?? ''
  if (pairs.length === 0 && names.length > 1 && isVariable(last))
    return { names: names.slice(0, -1), pairs: [[last, last]] }
  return { names: names.length > 0 ? names : 'all', pairs }
}

const listArguments = (words: readonly string[]): string[] =>
  words.filter((word, i) => !word.startsWith('-') && !FLAGS_WITH_VALUE.includes(words[i - 1] ?? ''))

function readPatchCommand({ after }: TextMatch): Labeling {
  const line = readCommandLine(after).replaceAll('\\', '')
  return { names: splitWords(line).slice(0, 1), pairs: splitAtLabels(line).pairs }
}

function readManifest({ after }: TextMatch): Labeling {
  const [manifest = ''] = withoutLineComments(after).split(/^\s*(?:---|[A-Z]+$|-? ?kind:)/m)
  const { pairs, rest } = splitAtLabels(manifest)
  return { names: readValuesOf('name', rest).slice(0, 1), pairs }
}

/** An ApplicationSet that cannot be expanded gives no Namespace objects. */
function readArgoMetadata(match: TextMatch, file: NamedText): Labeling {
  const documents = file.text().split(/^---/m)
  const document = documents.find(text => text.includes(match.matched + match.after.split(/^---/m)[0])) ?? ''
  return { names: readValuesOf('namespace', document), pairs: splitAtLabels(readNestedLines(match).join('\n')).pairs }
}

/** Separates the pairs below the first key "labels" from the rest of a text. */
function splitAtLabels(text: string): Pick<Labeling, 'pairs'> & { rest: string } {
  const match = /^(.*?)\blabels["']?:/m.exec(text)
  if (!match) return { pairs: [], rest: text }
  const after = text.slice(match.index + match[0].length)
  const isInline = /^ *\{/.test(after)
  const block = isInline ? (after.split('\n')[0] ?? '') : readNestedLines({ before: match[1] ?? '', after }).join('\n')
  const labels = isInline ? block.replace(/(?<!\{\{[^{}]*\}?|\$\{\w+)\}.*/, '') : block
  return { pairs: readPairs(labels), rest: text.replace(labels, '') }
}

const PAIR = /([\w./-]+)["']?: *["']?((?:\$?\{\{\S*?\}\}|\$\{\w+\}|[^\s"',{}])+)/g

const readPairs = (text: string): Labeling['pairs'] =>
  Array.from(joinExpressions(text).matchAll(PAIR), ([, key = '', value = '']) => [key, value])

const readValuesOf = (wanted: string, text: string): string[] =>
  readPairs(text).flatMap(([key, value]) => (key === wanted ? value : []))

const isVariable = (word: string): boolean => /[${%]/.test(word)

const nameOfVariable = (word: string): string => word.replace(/[${}()]/g, '')

const isSameVariable = (a: string, b: string): boolean => nameOfVariable(a) === nameOfVariable(b)

const ASSIGNMENT = /\b\w{1,99}(?:(?: ?[:?])?=| = )|\bfor \w+ in /g

/** Collects the words that a script or Makefile assigns to each variable, also in a loop. */
function readVariables(file: NamedText): Map<string, { words: string[] }[]> {
  const assignments = searchText(file, ASSIGNMENT).map(({ matched, after }) => ({
    name: matched.replace(/^for |(?: in |[ :?=]+)$/g, ''),
    words: splitWords(readCommandLine(after).split(';')[0] ?? ''),
  }))
  return Map.groupBy(assignments, ({ name }) => name)
}

function resolveWord(word: string, getVariables: () => ReturnType<typeof readVariables>): Words {
  if (!isVariable(word)) return [word]
  const words = getVariables()
    .get(nameOfVariable(word))
    ?.flatMap(assignment => assignment.words)
  return words?.length && words.every(each => /^[\w./-]+$/.test(each)) ? words : undefined
}

function resolveAll(words: readonly string[], resolve: (word: string) => Words): Words {
  const resolved = words.map(resolve)
  return resolved.includes(undefined) ? undefined : resolved.flatMap(each => each ?? [])
}
