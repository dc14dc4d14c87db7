/** Parses the arguments of helm install and helm upgrade. */

import { nameVariable, type Symbols, splitWords } from './symbols.ts'

export interface Flag {
  /** Without dashes. It is "" for an unknown word, which can be any flags. */
  name: string
  value: string
  /** Set if a branch adds it: the variable with these flags. */
  addedBy?: string | undefined
}

export interface Arguments {
  flags: Flag[]
  name: string | undefined
  chart: string | undefined
}

const SHORT_NAMES: Readonly<Record<string, string>> = {
  f: 'values',
  n: 'namespace',
  o: 'output',
  s: 'show-only',
  a: 'api-versions',
  l: 'labels',
  g: 'generate-name',
}

const HAS_VALUE =
  /^(?:values|namespace|output(?:-dir)?|show-only|api-versions|kube-version|labels|set(?:-\w+)?|version|repo|timeout|description|history-max|name|name-template|username|password|keyring|(?:ca|cert|key)-file|post-renderer(?:-args)?|kubeconfig|kube-(?:context|apiserver|as-\w+|ca-file|token|tls-server-name)|(?:registry|repository)-\w+|burst-limit|qps|tiller-namespace|color)$/

/** Whether a word is a variable for flags, judging by the values that the file gives it. */
function hasFlags(text: string, symbols: Symbols): boolean {
  const [word] = splitWords(text)
  if (word === undefined || word.startsWith('-')) return true
  const { branches, fallback, key } = symbols.sole(word) ?? {}
  const values = branches ?? (fallback === undefined ? [] : [fallback])
  return (
    key === '$@' || (values.length > 0 && values.every(value => symbols.budget.nest(() => hasFlags(value, symbols))))
  )
}

function readWords(
  words: readonly string[],
  symbols: Symbols,
  addedBy?: string,
): { flags: Flag[]; operands: string[] } {
  const flags: Flag[] = []
  const operands: string[] = []
  const addNested = (text: string, by: string | undefined): void => {
    const nested = symbols.budget.nest(() => readWords(splitWords(text.replace(/["']/g, '')), symbols, by))
    flags.push(...nested.flags, ...nested.operands.map(value => ({ name: '', value })))
  }
  for (let at = 0; at < words.length; at++) {
    const word = words[at] ?? ''
    const [, long, short, value] = /^(?:--([\w-]+)|-i?([a-z]))(?:=?(.+)|=)?$/s.exec(word) ?? []
    const name = long ?? SHORT_NAMES[short ?? ''] ?? short
    const unknown = symbols.sole(word)
    if (name !== undefined) {
      const isSeparate = HAS_VALUE.test(name) && value === undefined && !word.endsWith('=')
      flags.push({ name, value: (isSeparate ? words[++at] : value) ?? '', addedBy })
    } else if (unknown?.branches && !unknown.split?.isEager && hasFlags(word, symbols)) {
      for (const branch of unknown.branches) addNested(branch, addedBy ?? word)
    } else if (unknown ? hasFlags(word, symbols) : word.startsWith('-')) {
      addNested(unknown?.fallback ?? '', addedBy)
      flags.push({ name: '', value: word })
    } else if (word.trim() !== '') operands.push(word)
  }
  return { flags, operands }
}

export function parseArguments(words: readonly string[], symbols: Symbols): Arguments {
  const { flags, operands } = readWords(words, symbols)
  const givenName = flags.find(({ name }) => name === 'name')?.value
  const isGenerated = flags.some(({ name }) => name === 'generate-name' || name === 'name-template')
  const count = isGenerated || givenName !== undefined ? 1 : 2
  // Helm accepts no further operands, so the others must be flags. Variables are the likeliest, and the last ones.
  const rank = (word: string): number => {
    const unknown = symbols.sole(word)
    if (!unknown) return 0
    if (/arg|flag|opt|extra|param|values|set/i.test(nameVariable(unknown))) return 3
    return unknown.fallback ? 1 : 2
  }
  const kept = new Set(
    operands
      .map((word, at) => ({ at, rank: rank(word) }))
      .sort((a, b) => a.rank - b.rank)
      .slice(0, count)
      .map(({ at }) => at),
  )
  for (const [at, value] of operands.entries()) if (!kept.has(at)) flags.push({ name: '', value })
  const [first, second] = operands.filter((_, at) => kept.has(at))
  if (count === 1) return { flags, name: givenName, chart: first }
  const rest = flags.find(({ name }) => name === '')?.value
  if (second !== undefined) return { flags, name: first, chart: second }
  return /\/|^\.$/.test(first ?? '') ? { flags, name: undefined, chart: first } : { flags, name: first, chart: rest }
}
