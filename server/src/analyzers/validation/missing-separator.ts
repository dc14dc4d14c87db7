import type { YamlDocument } from '../../yaml/document.ts'
import { deref } from '../../yaml/fields.ts'
import { keyName } from '../../yaml/key.ts'
import { lineAt } from '../../yaml/lines.ts'
import { type Branch, createBranchFinder } from '../../yaml/template/branches.ts'
import { findTemplateParts } from '../../yaml/template/find-parts.ts'
import type { Entry } from '../../yaml/tree.ts'
import type { Finding } from '../contract/finding.ts'

/**
 * Finds missing "---" separators. Without a separator, YAML parses several objects as one mapping, in which later keys
 * overwrite earlier keys.
 */
export const missingSeparatorFindings = (document: YamlDocument): Finding[] =>
  listJoinedObjects(document).flatMap(({ name, entry, textBefore }) =>
    mayPrintSeparator(textBefore) ? [] : toMissingSeparatorFinding(document, name, entry),
  )

/** Checks whether a template's document is several objects, between which an action may print the "---". */
export const hasPrintedSeparator = (document: YamlDocument): boolean =>
  listJoinedObjects(document).some(({ textBefore }) => mayPrintSeparator(textBefore))

/** Lists the first entry of each further object in a document, and the text between it and the previous object. */
function listJoinedObjects(document: YamlDocument): { name: string; entry: Entry; textBefore: string }[] {
  const root = deref(document.root)
  if (root?.type !== 'mapping' || root.flow) return []
  const objects = splitAtRepeatedKey(root.entries).filter(keys => keys.has('apiVersion') && keys.has('kind'))
  if (objects.length < 2) return []
  // Assume an open "if", because the document can start inside a condition and contain only its "else".
  const branchAt = createBranchFinder(document.template ? document.text : '', ['if'])
  const branchOf = (keys: ReadonlyMap<string, Entry> | undefined) => branchAt(keys?.get('kind')?.start ?? 0)
  // Objects under different conditions of a template can be alternatives.
  const areTogether = (a: Branch, b: Branch) => a.every((condition, i) => condition === (b[i] ?? condition))
  return objects.flatMap((keys, i) => {
    const [first] = keys
    const previousEntry = [...(objects[i - 1]?.values() ?? [])].at(-1)
    if (!first || !previousEntry || !areTogether(branchOf(keys), branchOf(objects[i - 1]))) return []
    const [name, entry] = first
    return { name, entry, textBefore: document.text.slice(previousEntry.end, entry.start) }
  })
}

/** Checks for template output that is not indented, such as {{ print "---" }}. */
const mayPrintSeparator = (text: string): boolean =>
  findTemplateParts(text).some(
    ({ kind, indent, start }) => kind === 'output' && indent <= 0 && text[start - 1] === '\n',
  )

function splitAtRepeatedKey(entries: readonly Entry[]): Map<string, Entry>[] {
  const groups: Map<string, Entry>[] = []
  for (const entry of entries) {
    const name = keyName(entry.key) ?? ''
    const last = groups.at(-1)
    if (last && !last.has(name)) last.set(name, entry)
    else groups.push(new Map([[name, entry]]))
  }
  return groups
}

/** Creates the finding for a key that starts a second object in the same document, with a fix that inserts "---". */
function toMissingSeparatorFinding({ text, lineStarts }: YamlDocument, name: string, { key }: Entry): Finding {
  // Comments directly above an object belong to it, so insert the separator above them.
  let line = lineAt(lineStarts, key.start)
  while (text[lineStarts[line - 1] ?? -1] === '#') line--
  const start = lineStarts[line] ?? key.start
  const edit = { span: { start, end: start }, newText: text[start - 2] === '\r' ? '---\r\n' : '---\n' }
  // These characters end a line in YAML, but not in an editor, so the line can start inside the previous object.
  const hasUnicodeBreak = /[\u0085\u2028\u2029]/.test(text.slice(start, key.start))
  return {
    rule: 'yaml/duplicate-key',
    severity: 'error',
    message: '"---" is missing between two objects, so the keys of this one overwrite those above it.',
    at: { path: [name], part: 'key', span: key },
    apiServer: { type: 'DuplicateField', path: name, stage: 'strict', fatal: false },
    fixes: hasUnicodeBreak ? [] : [{ title: 'Add "---"', preferred: true, changes: [], edits: [edit] }],
  }
}
