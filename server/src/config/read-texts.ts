import { listAnd } from '../base/wording.ts'
import { deref, type Field, fieldsOf } from '../yaml/fields.ts'
import { invalidSetting, type Located, type SettingContext, unknownKeyFinding } from './reading.ts'

/** For each key of a mapping an example of its value: a string, or a list of strings. */
export type Examples<T> = Readonly<Record<keyof T, string | readonly string[]>>

/** Reads a mapping whose keys are all optional. Those that are empty or wrong are left out. */
export function readTextSettings<T>(
  value: Located,
  context: SettingContext,
  examples: Examples<Required<T>>,
): Partial<T> | undefined {
  if (value.node.type !== 'mapping') {
    context.report(invalidSetting(value, `This must be a mapping. Its keys: ${Object.keys(examples).join(', ')}.`))
    return undefined
  }
  const entries = fieldsOf(value.node).all.map(field => [field.key, readText(field, value, context, examples)] as const)
  return Object.fromEntries(entries.filter(([, text]) => text !== undefined)) as Partial<T>
}

/** Reads one setting, which must have the same type as its entry in `examples`: a string or a list of strings. */
function readText(
  { key, entry, value }: Field,
  { path }: Located,
  context: SettingContext,
  examples: Readonly<Record<string, string | readonly string[]>>,
): string | string[] | undefined {
  const keyPath = [...path, key]
  const example = Object.hasOwn(examples, key) ? examples[key] : undefined
  if (example === undefined) {
    const validKeys = Object.keys(examples)
    const finding = unknownKeyFinding({ text: key, path: keyPath, span: entry.key }, validKeys)
    context.report({ ...finding, message: `${finding.message} The valid keys are ${listAnd(validKeys)}.` })
    return undefined
  }
  const node = deref(value)
  if (!node || (node.type === 'scalar' && node.value === null)) return undefined
  const expectsList = typeof example !== 'string'
  const texts =
    node.type === 'sequence' ? node.items.map(item => scalarString(deref(item.value))) : [scalarString(node)]
  const hasExpectedType = texts.every(text => text !== undefined) && expectsList === (node.type === 'sequence')
  if (hasExpectedType) return expectsList ? (texts as string[]) : texts[0]
  const form = expectsList ? `a list, such as [${example.join(', ')}]` : `a string, such as ${example}`
  context.report(invalidSetting({ node, path: keyPath }, `This must be ${form}.`))
  return undefined
}

const scalarString = (node: ReturnType<typeof deref>): string | undefined =>
  node?.type === 'scalar' && typeof node.value === 'string' && node.value !== '' ? node.value : undefined
