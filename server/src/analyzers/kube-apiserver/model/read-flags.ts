import type { Path } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { findFlagDefinition } from './flags.ts'
import type { Argument } from './model.ts'
import { parseFlagValue } from './parse-value.ts'
import { variablesToPlaceholders } from './variables.ts'

/** A flag that is given for auditing. */
export interface GivenFlag {
  name: string
  path: Path
  text: string
  value: string | number | boolean
}

/** A word that kube-apiserver does not accept. */
interface BadFlag {
  path: Path
  name: string
  text: string
  fault: 'unknown' | 'one-dash' | 'dashes' | 'no-value' | 'value' | 'word'
  /** What kube-apiserver prints. */
  error: string
}

export interface Flags {
  /** By name. If a flag is repeated, the last one counts. */
  given: ReadonlyMap<string, GivenFlag>
  bad: readonly BadFlag[]
  /** The names in --feature-gates. */
  gates: ReadonlyMap<string, Path>
}

/**
 * Parses the audit flags as github.com/spf13/pflag does. In the rest of the command line, it only looks for stray
 * arguments and feature gates.
 */
export function readApiServerFlags(words: readonly Pick<Argument, 'text' | 'path'>[]): Flags {
  const parsedFlags = new Map<string, GivenFlag>()
  const invalidFlags: BadFlag[] = []
  const gates = new Map<string, Path>()
  for (let i = 0; i < words.length; i++) {
    const { text: word, path } = words[i] as Argument
    if (word === '--') break
    const [, dashes = '', rawName = '', value] = /^(-+)([^=]*)(?:=(.*))?$/s.exec(variablesToPlaceholders(word)) ?? []
    const name = rawName.replaceAll('_', '-')
    if (isStray(words, i)) {
      const error = `"kube-apiserver" does not take any arguments, got [${JSON.stringify(word)}]`
      invalidFlags.push({ path, name: '', text: word, fault: 'word', error })
    }
    if (name === 'feature-gates')
      for (const gate of value?.split(',') ?? []) gates.set(gate.replace(/=.*/s, '').trim(), path)
    if (!name.startsWith('audit-') || hasPlaceholder(name)) continue
    const definition = findFlagDefinition(name)
    const flag = { path, name }
    if (dashes.length > 2) {
      invalidFlags.push({ ...flag, text: '', fault: 'dashes', error: `bad flag syntax: ${word}` })
      continue
    }
    if (dashes === '-' || !definition) {
      const error = dashes === '-' ? `unknown shorthand flag: 'a' in ${word}` : `unknown flag: --${rawName}`
      invalidFlags.push({ ...flag, text: '', fault: dashes === '-' ? 'one-dash' : 'unknown', error })
      continue
    }
    const text =
      value ?? (definition.type === 'bool' ? 'true' : words[++i] && variablesToPlaceholders(words[i]?.text ?? ''))
    if (text === undefined) {
      invalidFlags.push({ ...flag, text: '', fault: 'no-value', error: `flag needs an argument: --${name}` })
      continue
    }
    const parsed = hasPlaceholder(text) ? { value: text } : parseFlagValue(definition.type, text)
    if ('value' in parsed) parsedFlags.set(name, { ...flag, text, value: parsed.value })
    else invalidFlags.push({ ...flag, text, fault: 'value', error: invalidArgument(name, text, parsed.error) })
  }
  return { given: parsedFlags, bad: invalidFlags, gates }
}

/**
 * Checks whether an argument is neither a flag nor a flag's value. Arguments before the first flag are tolerated,
 * because they can belong to the image's entrypoint.
 */
function isStray(words: readonly Pick<Argument, 'text'>[], i: number): boolean {
  const word = words[i]?.text ?? ''
  const before = words[i - 1]?.text ?? ''
  if (word === '' || word.startsWith('-') || hasPlaceholder(variablesToPlaceholders(word))) return false
  if (!before.startsWith('-')) return /^\W*audit-[\w-]+=/.test(word)
  // A separate true or false is always stray, because pflag reads boolean values only after "=".
  return (
    word === 'true' || word === 'false' || before.includes('=') || findFlagDefinition(before.slice(2)) !== undefined
  )
}

const invalidArgument = (name: string, text: string, error: string): string =>
  `invalid argument ${JSON.stringify(text)} for "--${name}" flag: ${error}`
