import { code } from '../../../../base/markdown.ts'
import { deref } from '../../../../yaml/fields.ts'
import { parseDocument } from '../../../../yaml/parse-document.ts'
import { spotAt } from '../../../../yaml/spot.ts'
import type { Span } from '../../../../yaml/tree.ts'
import type { StringCompletion } from '../../../editing.ts'
import type { AnyRole } from '../../model.ts'
import { bucketEntriesOf } from '../entries.ts'
import { valueFault } from '../label-values.ts'
import type { BucketNames } from '../names.ts'
import { resourcesIn } from '../own-resources.ts'

interface AnnotationContext {
  names: BucketNames
  role: AnyRole
  buckets: readonly string[]
}

/** Suggests resources for a key, and buckets in a list. */
export function annotationCompletions(
  text: string,
  mark: string,
  annotationContext: AnnotationContext,
): StringCompletion[] {
  const at = text.indexOf(mark)
  const { root } = parseDocument(text, { format: 'json' })
  const spot = at < 0 ? undefined : spotAt(root, at + 1)
  if (!spot) return []
  const token = tokenAt(text, spot.span, at + mark.length)
  const { path, part } = spot
  if (path.length === 0)
    return annotationContext.names.resources.length > 0 ? keys(text, mark, token, annotationContext, true) : []
  if (path.length === 1 && part === 'key') return keys(text, mark, token, annotationContext, false)
  if (path.length === 1) return values(token, text, path, mark, annotationContext, true)
  return path.length === 2 && typeof path[1] === 'number'
    ? values(token, text, path, mark, annotationContext, false)
    : []
}

/** The word at the cursor. */
interface WordAtCursor {
  span: Span
  quoted: boolean
  /** Whether the closing quote is missing. */
  open: boolean
  /** Whether it is followed by something that belongs to a key. */
  hasColon: boolean
}

/** If a string is not closed on its line, the word is only the part before the cursor. */
function tokenAt(text: string, { start, end }: Span, cursor: number): WordAtCursor {
  const quoted = text[start] === '"'
  const closed = quoted && end > cursor && text[end - 1] === '"'
  const stop = closed || !quoted ? end : cursor
  const span = quoted ? { start: start + 1, end: closed ? end - 1 : stop } : { start, end: stop }
  return { span, quoted, open: quoted && !closed, hasColon: /^\s*:/.test(text.slice(end, end + 100)) }
}

/** The resources of the role's rules first, without existing keys. */
function keys(
  text: string,
  mark: string,
  token: WordAtCursor,
  annotationContext: AnnotationContext,
  isWhole: boolean,
): StringCompletion[] {
  const { names, role } = annotationContext
  const there = new Set(
    bucketEntriesOf(deref(parseDocument(text, { format: 'json' }).root)).flatMap(({ key }) =>
      key.includes(mark) ? [] : [key],
    ),
  )
  const own = resourcesIn(role, names, () => true)
  const rank = (resource: string): number => (own.has(resource) ? 0 : 1)
  return [...names.resources]
    .filter(resource => !there.has(resource))
    .sort((a, b) => rank(a) - rank(b))
    .map(resource => ({
      label: resource,
      ...(own.has(resource) && { detail: "in this role's rules" }),
      documentation: () => `Allows the role's subjects to write ${code(resource)} with the label values in the list.`,
      span: token.span,
      ...keyTexts(resource, token, isWhole),
    }))
}

function keyTexts(
  resource: string,
  token: WordAtCursor,
  isWhole: boolean,
): Pick<StringCompletion, 'newText' | 'snippet'> {
  if (token.quoted && !token.open) return { newText: resource }
  const start = token.quoted ? resource : `"${resource}"`
  const close = token.quoted ? '"' : ''
  if (token.hasColon) return { newText: start + close }
  const [before, after] = isWhole ? ['{', '}'] : ['', '']
  const body = (inside: string) => `${before}${start}${close}: ["${inside}"]${after}`
  return { newText: body(''), snippet: body('$1') }
}

/** The buckets of other objects and roles, without those already in the list. */
function values(
  token: WordAtCursor,
  text: string,
  path: readonly (string | number)[],
  mark: string,
  { buckets, names }: AnnotationContext,
  isList: boolean,
): StringCompletion[] {
  const entries = bucketEntriesOf(deref(parseDocument(text, { format: 'json' }).root))
  const there = new Set(entries.find(({ key }) => key === path[0])?.values.map(({ pattern }) => pattern))
  const own = entries.flatMap(({ values }) => values.flatMap(({ pattern }) => pattern ?? []))
  return [...new Set([...buckets, ...own.filter(bucket => valueFault(bucket) === undefined), '*'])]
    .filter(bucket => !there.has(bucket) && !bucket.includes(mark))
    .map(bucket => {
      const close = token.open ? '"' : ''
      const string = token.quoted ? bucket + close : `"${bucket}"`
      return {
        label: bucket,
        detail: bucket === '*' ? 'every bucket' : names.label,
        span: token.span,
        newText: isList && !token.quoted ? `[${string}]` : string,
      }
    })
}
