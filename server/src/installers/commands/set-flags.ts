/** Converts --set and its variants to layers of values. */

import { parseSetArgument } from '../../helm/model/set-argument.ts'
import type { Origin, ValuesLayer } from '../../helm/model/types.ts'
import { parseDocument } from '../../yaml/parse/parse-document.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import type { Unknown } from '../plan.ts'
import { locateInCommand } from '../unevaluated-text.ts'
import type { Flag } from './flags.ts'
import { isKnown, type Symbols, toPlaceholders } from './symbols.ts'

/** In ascending precedence, as in Helm's values/options.go. */
export const SET_FLAGS = ['set-json', 'set', 'set-string', 'set-file', 'set-literal']

const escapeValue = (text: string): string => text.replace(/[\\,{]/g, '\\$&')

/** The keys of a --set argument, without list indexes. Returns undefined if one is unknown. */
export function readSetKeys(text: string): string[] | undefined {
  const keys = parseSetArgument(text, true)?.map(({ key }) => key.replace(/\[.*/s, ''))
  return keys?.some(hasPlaceholder) ? undefined : keys
}

function listKeys({ name, value }: Flag): string[] | undefined {
  const text = toPlaceholders(value)
  const isSingle = name === 'set-literal' || (name === 'set-json' && !/,\s*[\w.-]+=/.test(text))
  return readSetKeys(isSingle ? text.replace(/=.*/s, '=') : text)
}

function readJson(text: string, origin: Origin): ValuesLayer | undefined {
  const [, key, json = text] = /^([\w.-]+)=(.*)$/s.exec(text) ?? []
  const nested = (key?.split('.') ?? []).reduceRight((inner, step) => `{"${step}": ${inner}}`, json)
  try {
    JSON.parse(nested)
  } catch {
    return undefined
  }
  const { root } = parseDocument(nested)
  return root?.type === 'mapping' ? { root, originOf: () => origin } : undefined
}

function toLayer(flag: Flag, origin: Origin): ValuesLayer | undefined {
  const text = toPlaceholders(flag.value)
  if (flag.name === 'set-json') return readJson(text, origin)
  if (!listKeys(flag)) return undefined
  if (flag.name === 'set') return { set: text }
  if (flag.name === 'set-string') return { set: text, isString: true }
  const at = text.indexOf('=') + 1
  if (flag.name === 'set-literal') return { set: text.slice(0, at) + escapeValue(text.slice(at)), isString: true }
  return { set: text.replace(/=[^,]*/g, `=${PLACEHOLDER}`), isString: true }
}

/** A map in --set-json replaces that of a values file, whereas layers are merged. */
export function readSetFlag(flag: Flag, origin: Origin, symbols: Symbols, hasFiles: boolean): ValuesLayer | Unknown {
  const { name, value, addedBy } = flag
  const replacesMap = hasFiles && name === 'set-json' && /^[\w.-]+=\s*\{/.test(value)
  const layer = addedBy === undefined && !replacesMap ? toLayer(flag, origin) : undefined
  const byDefault = symbols.withDefaults(value)
  if (layer && byDefault !== value) return { ...layer, withDefaults: toLayer({ ...flag, value: byDefault }, origin) }
  if (layer) return layer
  const source = addedBy ?? (isKnown(value) ? '' : value)
  return {
    title: symbols.list(source)[0]?.title ?? `a --${name} flag`,
    origin: locateInCommand(origin, /^[\w.-]+=/.exec(value)?.[0] ?? ''),
    text: `--${name} ${symbols.describe(value)}`,
    keys: listKeys(flag),
  }
}
