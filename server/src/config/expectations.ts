/** Reads the lists under "expect", at the top of a configuration and in its targets. */

import type { Explanation } from '../api/explanation.ts'
import { parseRequest } from '../request/parse-request.ts'
import type { YamlDocument } from '../yaml/document.ts'
import { deref, fieldOf, fieldsOf } from '../yaml/fields.ts'
import type { Node, ScalarNode, Span } from '../yaml/tree.ts'
import { listMappings } from '../yaml/walk.ts'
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

const ACCESS = ['allowed', 'denied', 'depends']

/** The answers that an expectation can name, per analyzer. */
export const ANSWER_WORDS: Readonly<Record<Explanation['kind'] | 'kube-apiserver', readonly string[]>> = {
  'audit-policy': ['None', 'Metadata', 'Request', 'RequestResponse', 'depends'],
  'network-policy': ACCESS,
  rbac: ACCESS,
  'csi-driver': ['mounted', 'not mounted', 'depends'],
  'kube-apiserver': [],
}

const ALL_ANSWER_WORDS: ReadonlySet<string> = new Set(
  Object.values(ANSWER_WORDS).flatMap(words => words.map(word => word.toLowerCase())),
)

/** Checks whether a text is a valid request, "=>" and a possible answer in any case. */
export function readsAsExpectation(text: string): boolean {
  const arrow = text.lastIndexOf('=>')
  const answer = text.slice(arrow + 2).trim()
  const hasAnswer = arrow >= 0 && ALL_ANSWER_WORDS.has(answer.toLowerCase())
  return hasAnswer && !('problem' in parseRequest(text.slice(0, arrow).trim()))
}

/** Matches the "#" of a comment, alone and with a first word that may be meant as "expect:". */
const COMMENT_STARTS = [/^[#\s]*[a-z]+\s*:\s*/i, /^[#\s]*/, /^[#\s]*[a-z]+\s+/i]

/** An editor turns "# expect: …" into "# # expect: …" when it comments the line out. */
export const isCommentedOutComment = (text: string): boolean => /^#+\s+#/.test(text)

/**
 * Finds where the request starts in a comment that reads as an expectation, such as "# expected: web -> db => denied".
 * Returns undefined for other comments, and for a list item or a comment that is commented out, because that is how people
 * disable a test.
 */
export function findRequestInComment(text: string): number | undefined {
  if (!text.includes('=>') || /^[#\s]*- /.test(text) || isCommentedOutComment(text)) return undefined
  const offsets = COMMENT_STARTS.flatMap(start => start.exec(text)?.[0].length ?? [])
  return offsets.find(offset => readsAsExpectation(text.slice(offset)))
}

/** Finds the comments and list items of a configuration that read as an expectation, but are in no list "expect". */
export function findMisplacedExpectations(document: YamlDocument): Span[] {
  if (!document.text.includes('=>')) return []
  const evaluatedItems = new Set(listExpectationItems(document.root).map(({ item }) => item))
  const lists = listMappings(document.root).flatMap(({ entries }) => entries.map(({ value }) => deref(value)))
  const items = lists.flatMap(listTextItems).filter(item => !evaluatedItems.has(item) && readsAsExpectation(item.text))
  return [...new Set(items), ...document.comments.filter(({ text }) => findRequestInComment(text) !== undefined)]
}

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
export const listConfiguredExpectations = ({ root, text }: YamlDocument): Expectation[] =>
  listExpectationItems(root).map(({ item, target }) => ({ ...splitExpectation(item, text), target }))

function listExpectationItems(root: Node | undefined): { item: ScalarNode; target: string | undefined }[] {
  const targets = valueAt(root, 'targets')
  const owners = [{ key: undefined, value: root }, ...(targets?.type === 'mapping' ? fieldsOf(targets).all : [])]
  return owners.flatMap(({ key: target, value }) =>
    listTextItems(valueAt(value, 'expect')).map(item => ({ item, target })),
  )
}

export const listTextItems = (list: Node | undefined): ScalarNode[] =>
  list?.type === 'sequence' ? list.items.map(item => deref(item.value)).filter(isText) : []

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
