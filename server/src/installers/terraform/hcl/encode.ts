/** jsonencode and yamlencode. An unknown value is printed as a string with a placeholder. */

import { spendCharacters, spendSteps } from '../../../helm/model/failure.ts'
import { type HclMap, type HclValue, isCollectionValue, isHclMap, isUnknown, listHclEntries, toText } from './values.ts'

const encodeScalar = (value: HclValue): string =>
  JSON.stringify(typeof value === 'string' || isUnknown(value) ? toText(value) : value)

/** Go escapes these characters, so that the result is safe in HTML. */
const escapeHtml = (json: string): string =>
  json.replace(/[<>&\u2028\u2029]/g, char => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)

export function encodeJson(value: HclValue): string {
  spendSteps(1)
  if (!isCollectionValue(value)) return escapeHtml(encodeScalar(value))
  const entries = listHclEntries(value)
  const json = isHclMap(value)
    ? `{${entries.map(entry => entry.map(encodeJson).join(':'))}}`
    : `[${entries.map(([, item]) => encodeJson(item))}]`
  // Each level of nesting copies the text.
  spendCharacters(json.length)
  return json
}

interface YamlLine {
  text: string
  /** The maps that contain the line, the innermost first. A line with only a key counts as part of its value. */
  owners: readonly HclMap[]
}

const hasItems = (value: HclValue): boolean => isCollectionValue(value) && !value.values().next().done

/** Terraform also folds long strings, and writes those with line breaks as blocks. Both have the same meaning. */
export function listYamlLines(value: HclValue, outer: readonly HclMap[] = []): YamlLine[] {
  spendSteps(1 + outer.length / 8)
  const owners = isHclMap(value) ? [value, ...outer] : outer
  if (!hasItems(value)) return [{ text: isCollectionValue(value) ? encodeJson(value) : encodeScalar(value), owners }]
  return listHclEntries(value).flatMap(([key, item]) => {
    const lines = listYamlLines(item, owners)
    const withPrefix = (first: string, rest = first) =>
      lines.map((line, i) => {
        spendCharacters(16 + first.length + line.text.length)
        return { ...line, text: (i === 0 ? first : rest) + line.text }
      })
    if (!isHclMap(value)) return withPrefix('- ', '  ')
    if (!hasItems(item)) return withPrefix(`${encodeScalar(key)}: `)
    const keyLine = { text: `${encodeScalar(key)}:`, owners: isHclMap(item) ? [item, ...owners] : owners }
    return [keyLine, ...withPrefix(isHclMap(item) ? '  ' : '')]
  })
}

export function encodeYaml(value: HclValue): string {
  const text = listYamlLines(value)
    .map(line => `${line.text}\n`)
    .join('')
  return isCollectionValue(value) || isUnknown(value) || typeof value === 'string' ? text : `${text}...\n`
}
