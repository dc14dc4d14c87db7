import type { FixPlan } from '../../../../yaml/change.ts'
import { deref } from '../../../../yaml/fields.ts'
import { keyName } from '../../../../yaml/key.ts'
import { parseDocument } from '../../../../yaml/parse/parse-document.ts'
import { atValue } from '../../../../yaml/path.ts'
import type { MappingNode, Node, SequenceNode } from '../../../../yaml/tree.ts'
import { nodeToValue } from '../../../../yaml/value.ts'
import { joinDocuments } from '../../../access-lists/examples.ts'
import { defineCheck, defineRule } from '../../../contract/rule.ts'
import { quoteIfNeeded, quoteValue } from '../../../shared/quoting.ts'
import type { RbacContext } from '../../analysis/rbac-context.ts'
import { bucketAnnotationOfRole, createBucketContext } from '../../analysis/sdewan/bucket-context.ts'
import { editAnnotationJson, jsonTextAt, replaceJsonSpan } from '../../analysis/sdewan/json-edits.ts'
import { serializePathKey } from '../../analysis/sdewan/superseded.ts'
import type { Annotation } from '../../model/sdewan/annotation.ts'
import { type BucketEntry, isNullNode } from '../../model/sdewan/entries.ts'
import { FAULT_WORDS } from '../../model/sdewan/faults/words.ts'
import { SDEWAN_BACKGROUND } from './background.ts'
import { GOOD_ROLE, guardedRoleExample } from './examples.ts'

const notString = defineCheck<RbacContext>()({
  messages: {
    collection:
      'kube-apiserver rejects the object: an annotation must be a string, not a {what}. Put the JSON in quotes.',
    scalar:
      'kube-apiserver rejects the object: an annotation must be a string, not {what}. Use a string with the JSON of the permission.',
  },
  check(_, { report, memo }) {
    const { annotation, context } = memo(createBucketContext)
    if (annotation?.state !== 'not-string') return
    const { node, path } = annotation
    const apiServer = context.verdicts.get(serializePathKey(path))
    const extra = { ...(apiServer && { apiServer }) }
    if (node.type === 'scalar') report('scalar', atValue(path), { what: node.text }, extra)
    else {
      const value = jsonText(node, context.object.document.text)
      const what = node.type === 'sequence' ? 'list' : 'mapping'
      const fixes =
        value === undefined
          ? []
          : [{ title: 'Quote the JSON', preferred: true, changes: [{ op: 'set' as const, path, value }] }]
      report('collection', atValue(path), { what }, { ...extra, fixes })
    }
  },
})

/** A mapping as JSON, unchanged if it is already JSON on one line. undefined for a list, which is not a permission. */
function jsonText(node: Node, text: string): string | undefined {
  if (node.type !== 'mapping') return undefined
  const writtenText = text.slice(node.start, node.end)
  if (isJson(node, writtenText)) return writtenText
  return spaced(nodeToValue(node))
}

const isJson = ({ flow }: MappingNode | SequenceNode, text: string): boolean =>
  flow && !text.includes('\n') && parseDocument(text, { format: 'json' }).problems.length === 0

/** Adds a space after each colon and comma. */
function spaced(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(spaced).join(', ')}]`
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  return `{${Object.entries(value)
    .map(([key, fieldValue]) => `${JSON.stringify(key)}: ${spaced(fieldValue)}`)
    .join(', ')}}`
}

const invalidJson = defineCheck<RbacContext>()({
  messages: {
    found: 'This role allows no bucket: the webhook ignores the annotation because its JSON is invalid ({fault}).',
  },
  check(_, { report, memo }) {
    const annotation = bucketAnnotationOfRole(memo(createBucketContext))
    for (const group of annotation?.faults ?? []) {
      const words = FAULT_WORDS[group.type]
      const fixes =
        annotation && group.edits.length > 0
          ? [{ title: words.fix(group), preferred: true, changes: editAnnotationJson(annotation, group.edits) }]
          : []
      if (annotation) report('found', annotation.at([], group.span), { fault: words.fault(group) }, { fixes })
    }
  },
})

const notObject = defineCheck<RbacContext>()({
  messages: {
    found: 'This role allows no bucket: the JSON is {what}, but must map resources to lists of label values.',
    twice: 'This role allows no bucket: the JSON is encoded twice, as a string inside a string.',
  },
  check(_, { report, memo }) {
    const annotation = bucketAnnotationOfRole(memo(createBucketContext))
    const root = deref(annotation?.json)
    if (annotation?.state !== 'misshapen' || !root || root.type === 'mapping') return
    const isTwice = root.type === 'scalar' && /^\s*\{/.test(root.text) && typeof root.value === 'string'
    const what = root.type === 'sequence' ? 'a list' : `a ${typeof root.value}`
    report(isTwice ? 'twice' : 'found', annotation.at([], root), { what })
  },
})

const valueNotList = defineCheck<RbacContext>()({
  messages: {
    found: 'This role allows no bucket: the webhook ignores the annotation because the value of {key} is not a list.',
  },
  check(_, { report, memo }) {
    const annotation = bucketAnnotationOfRole(memo(createBucketContext))
    if (annotation?.state !== 'misshapen') return
    for (const entry of annotation.entries) {
      if (entry.list || isNullNode(entry.node.value)) continue
      const fixes = listFixes(annotation, entry)
      report('found', annotation.at(entry.inside, entry.node.value), { key: quoteValue(entry.key) }, { fixes })
    }
  },
})

/** Returns the fix for an annotation value that must be a list: "a" and {"a": true} both become ["a"]. */
function listFixes(annotation: Annotation, { node: { value } }: BucketEntry): FixPlan[] {
  if (value.type === 'scalar') {
    if (typeof value.value !== 'string') return []
    const edits = [replaceJsonSpan(value, `[${jsonTextAt(annotation, value)}]`)]
    return [{ title: 'Wrap the value in a list', preferred: true, changes: editAnnotationJson(annotation, edits) }]
  }
  if (value.type !== 'mapping') return []
  // A key that is set to false is not meant as a value.
  const enabledEntries = value.entries.filter(entry => entry.value.type !== 'scalar' || entry.value.value !== false)
  const keys = enabledEntries.map(({ key }) => JSON.stringify(keyName(key)))
  const edits = [replaceJsonSpan(value, `[${keys.join(', ')}]`)]
  return [{ title: 'Turn the keys into a list', preferred: true, changes: editAnnotationJson(annotation, edits) }]
}

const itemNotString = defineCheck<RbacContext>()({
  messages: {
    found: 'This role allows no bucket: the webhook ignores the annotation because {value} is not a string.',
  },
  check(_, { report, memo }) {
    const annotation = bucketAnnotationOfRole(memo(createBucketContext))
    if (annotation?.state !== 'misshapen') return
    for (const { pattern, inside, node } of annotation.entries.flatMap(({ values }) => values)) {
      if (pattern !== undefined) continue
      const value = quoteIfNeeded(jsonTextAt(annotation, node))
      report('found', annotation.at(inside, node), { value }, { fixes: stringFixes(annotation, node) })
    }
  },
})

/** Returns the fix for a list item that must be a string: it quotes a scalar, or flattens a nested list. */
function stringFixes(annotation: Annotation, node: Node): FixPlan[] {
  if (node.type === 'scalar') {
    const edits = [replaceJsonSpan(node, JSON.stringify(jsonTextAt(annotation, node)))]
    return [{ title: 'Quote the value', preferred: true, changes: editAnnotationJson(annotation, edits) }]
  }
  const items = node.type === 'sequence' ? node.items : []
  const areStrings = items.every(({ value }) => value.type === 'scalar' && typeof value.value === 'string')
  if (items.length === 0 || !areStrings) return []
  const edits = [replaceJsonSpan(node, items.map(({ value }) => jsonTextAt(annotation, value)).join(', '))]
  return [
    { title: 'Move its strings to the outer list', preferred: true, changes: editAnnotationJson(annotation, edits) },
  ]
}

export default defineRule<RbacContext>()({
  id: 'sdewan/invalid',
  severity: 'error',
  docs: {
    finds: 'A permission annotation that the SD-EWAN webhook cannot parse.',
    why: [
      SDEWAN_BACKGROUND,
      'The annotation must be a JSON object whose values are lists of strings. Comments, trailing commas and single quotes are not allowed. After any syntax or type error, the webhook logs the error and ignores the whole annotation, including the correct entries.',
      'In YAML, the JSON must be in quotes or in a block scalar. Otherwise the annotation is not a string, and kube-apiserver rejects the role.',
    ].join('\n\n'),
    fixes:
      'The quick fix corrects the JSON if the intent is clear. For example, it wraps a single value in a list, or adds missing quotes.',
    bad: joinDocuments(
      guardedRoleExample(`'{"mwan3rules": ["app-intent"], "mwan3policies": ["*"],}'`),
      guardedRoleExample(`'{"mwan3rules": "app-intent", "mwan3policies": ["basic", 7]}'`, { name: 'services' }),
    ),
    good: GOOD_ROLE,
  },
  checks: [notString, invalidJson, notObject, valueNotList, itemNotString],
})
