/** Reads the lists under "expect", at the top of a configuration and in its targets. */

import type { YamlDocument } from '../yaml/document.ts'
import { deref, fieldOf, fieldsOf } from '../yaml/fields.ts'
import type { Node, ScalarNode, Span } from '../yaml/tree.ts'
import { invalidSetting, type Located, type SettingContext } from './reading.ts'

/** A part of an expectation without the spaces around it; the span is in the document. */
export interface ExpectationPart extends Span {
  text: string
}

/** "REQUEST => ANSWER", in a comment or in the configuration. */
export interface Expectation {
  request: ExpectationPart
  /** undefined without "=>". */
  expected: ExpectationPart | undefined
  /** The name of the configured target that it is about. */
  target?: string | undefined
}

export const EXPECTATION_EXAMPLE = 'shop/web -> shop/db 5432 => allowed'

/** Reports what is not a list of strings. The requests and answers are checked when they are evaluated. */
export function readExpectSetting({ node, path }: Located, { report }: SettingContext): string[] {
  if (node.type !== 'sequence') {
    report(invalidSetting({ node, path }, `This must be a list with one "- ${EXPECTATION_EXAMPLE}" per line.`))
    return []
  }
  return node.items.flatMap((item, i) => {
    const value = deref(item.value)
    if (isText(value)) return value.text
    const message = `An expectation must be a string such as "${EXPECTATION_EXAMPLE}". Quote it if it contains ": ".`
    report(invalidSetting({ node: value ?? node, path: [...path, i] }, message))
    return []
  })
}

const isText = (node: Node | undefined): node is ScalarNode => node?.type === 'scalar' && node.text.trim() !== ''

/** Lists the expectations of a configuration, with their places. */
export function listConfiguredExpectations({ root, text }: YamlDocument): Expectation[] {
  const targets = valueAt(root, 'targets')
  const owners = [{ key: undefined, value: root }, ...(targets?.type === 'mapping' ? fieldsOf(targets).all : [])]
  return owners.flatMap(({ key: target, value }) => {
    const list = valueAt(value, 'expect')
    const items = list?.type === 'sequence' ? list.items.map(item => deref(item.value)) : []
    return items.filter(isText).map(item => ({ ...splitExpectation(item, text), target }))
  })
}

function valueAt(node: Node | undefined, key: string): Node | undefined {
  const mapping = deref(node)
  return mapping?.type === 'mapping' ? deref(fieldOf(mapping, key)?.value) : undefined
}

/** Splits a scalar at "=>". A part that is folded or escaped in the source gets the span of the whole scalar. */
function splitExpectation({ text, start, end }: ScalarNode, documentText: string): Expectation {
  const source = documentText.slice(start, end)
  const toPart = (written: string, searchFrom: number): ExpectationPart => {
    const offset = source.indexOf(written.trim(), searchFrom)
    const span = offset < 0 ? { start, end } : { start: start + offset, end: start + offset + written.trim().length }
    return { text: written.trim(), ...span }
  }
  const arrow = text.lastIndexOf('=>')
  if (arrow < 0) return { request: toPart(text, 0), expected: undefined }
  const expected = toPart(text.slice(arrow + 2), source.lastIndexOf('=>') + 2)
  return { request: toPart(text.slice(0, arrow), 0), expected }
}
