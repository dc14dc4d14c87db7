/**
 * Finds the workload field that each template line belongs to, so that changes to arguments, probes and other fields
 * that no query reads can be ignored. A template is not valid YAML, so this is a heuristic based on indentation.
 */

import { memoizeByObject } from '../../base/memoize.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { lineAt, lineStartsOf } from '../../yaml/lines.ts'
import type { Span } from '../../yaml/tree.ts'

const KEYS_ABOVE_POD_FIELDS = /^(?:spec|template|metadata|jobTemplate|containers|initContainers|volumes)$/

/**
 * The fields that no query reads. This is a denylist, because a helper can print labels or ports without their parent
 * key.
 */
const NEVER_READ = new Set([
  'annotations',
  'replicas',
  'strategy',
  'updateStrategy',
  'revisionHistoryLimit',
  'minReadySeconds',
  'schedule',
  'affinity',
  'nodeSelector',
  'tolerations',
  'topologySpreadConstraints',
  'priorityClassName',
  'imagePullSecrets',
  'image',
  'imagePullPolicy',
  'command',
  'args',
  'env',
  'envFrom',
  'value',
  'valueFrom',
  'resources',
  'volumeMounts',
  'livenessProbe',
  'readinessProbe',
  'startupProbe',
  'lifecycle',
  'securityContext',
  'terminationGracePeriodSeconds',
  'configMap',
  'secret',
  'emptyDir',
])

/** Whether the key of a value is named after such a field, as "web.image.tag" and "replicaCount" are. */
export const isNeverReadKey = (key: string): boolean =>
  key.split('.').some(step => NEVER_READ.has(step) || /^(?:images?|tag|digest|replica|version)/i.test(step))

/** A line that only has a condition, a loop or an assignment, and so prints nothing. */
const CODE_LINE = /^\s*(?:\{\{-?\s*(?:if|else|with|range|end|\$\w+ :?=).*\}\}\s*)?$/

/** Checks whether a span of a workload template may be in a field that a query reads. */
export const isAtReadField = (template: ChartFile, span: Span): boolean =>
  listFieldsAt(template, span).some(field => field === undefined || !NEVER_READ.has(field))

/** Returns the field of each line in a span, or undefined for a line outside any field. */
export function listFieldsAt(template: ChartFile, { start, end }: Span): (string | undefined)[] {
  const { lineStarts, fields } = analyzeLines(template)
  const text = template.text().slice(start, end)
  const first = start + text.length - text.trimStart().length
  const last = start + text.trimEnd().length - 1
  return fields.slice(lineAt(lineStarts, first), lineAt(lineStarts, last) + 1)
}

const analyzeLines = memoizeByObject((template: ChartFile) => {
  const text = template.text()
  const lineStarts = lineStartsOf(text)
  const lines = lineStarts.map((start, i) => text.slice(start, lineStarts[i + 1]))
  return { lineStarts, fields: findFields(lines) }
})

/**
 * Determines the workload field that each template line belongs to, such as "labels" or "image", from its indentation.
 * Wrapper keys such as "spec" give undefined. A line with only template logic gets the field of the next line that
 * prints something.
 */
function findFields(lines: readonly string[]): (string | undefined)[] {
  const fields: (string | undefined)[] = []
  /** The stack of enclosing keys. `field` is the outermost key that is not in `KEYS_ABOVE_POD_FIELDS`. */
  const enclosingKeys: { depth: number; field: string | undefined }[] = []
  for (const [lineIndex, line] of lines.entries()) {
    if (CODE_LINE.test(line)) continue
    const [, indent = '', key] = /^([ -]*)(?:([\w./-]+):(?:\s|$))?/.exec(line) ?? []
    // List items can have the same indentation as their parent key.
    const depth = key === undefined ? Number(/indent (\d+)/.exec(line)?.[1] ?? indent.length) + 1 : indent.length
    const parentKey =
      key === undefined
        ? enclosingKeys.findLast(enclosingKey => enclosingKey.depth < depth)
        : popToDepth(enclosingKeys, depth)
    const field = parentKey?.field ?? (key === undefined || KEYS_ABOVE_POD_FIELDS.test(key) ? undefined : key)
    if (key !== undefined) enclosingKeys.push({ depth, field })
    while (fields.length <= lineIndex) fields.push(field)
  }
  return fields
}

/** Pops the keys at `depth` or deeper, and returns the enclosing key that remains. */
function popToDepth<Key extends { depth: number }>(open: Key[], depth: number): Key | undefined {
  while ((open.at(-1)?.depth ?? -1) >= depth) open.pop()
  return open.at(-1)
}
