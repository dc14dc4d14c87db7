/**
 * Most of a workload is arguments, probes and the like, which no answer reads. This is a heuristic: a template is not YAML, so
 * the indentation of its lines has to tell which field they are in.
 */

import { memoizeByObject } from '../../base/memoize.ts'
import type { ChartFile } from '../../helm/types.ts'
import { lineAt, lineStartsOf } from '../../yaml/lines.ts'
import type { Span } from '../../yaml/tree.ts'

const KEYS_ABOVE_POD_FIELDS = /^(?:spec|template|metadata|jobTemplate|containers|initContainers|volumes)$/

/** Any other key counts as read, because a helper can print the labels or the ports without the key above them. */
const NEVER_READ = new Set([
  ...['annotations', 'replicas', 'strategy', 'updateStrategy', 'revisionHistoryLimit', 'minReadySeconds', 'schedule'],
  ...['affinity', 'nodeSelector', 'tolerations', 'topologySpreadConstraints', 'priorityClassName', 'imagePullSecrets'],
  ...[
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
  ],
  ...[
    'livenessProbe',
    'readinessProbe',
    'startupProbe',
    'lifecycle',
    'securityContext',
    'terminationGracePeriodSeconds',
  ],
  ...['configMap', 'secret', 'emptyDir'],
])

/** A line that only has a condition, a loop or an assignment, and so prints nothing. */
const CODE_LINE = /^\s*(?:\{\{-?\s*(?:if|else|with|range|end|\$\w+ :?=).*\}\}\s*)?$/

/** Whether a part of the template of a workload can be in a field that an answer reads. */
export const isAtReadField = (template: ChartFile, span: Span): boolean =>
  listFieldsAt(template, span).some(field => field === undefined || !NEVER_READ.has(field))

/** The field of each line of a span. undefined for a line that is in none yet. */
export function listFieldsAt(template: ChartFile, { start, end }: Span): (string | undefined)[] {
  const { lineStarts, fields } = analyzeLines(template)
  const text = template.text().slice(start, end)
  const [first, last] = [start + text.length - text.trimStart().length, start + text.trimEnd().length - 1]
  return fields.slice(lineAt(lineStarts, first), lineAt(lineStarts, last) + 1)
}

const analyzeLines = memoizeByObject((template: ChartFile) => {
  const text = template.text()
  const lineStarts = lineStartsOf(text)
  const lines = lineStarts.map((start, i) => text.slice(start, lineStarts[i + 1]))
  return { lineStarts, fields: findFields(lines) }
})

/** A condition counts for the next line that prints something. */
function findFields(lines: readonly string[]): (string | undefined)[] {
  const fields: (string | undefined)[] = []
  /** The keys around the current line. `field` is the outermost one that is not only on the way to the pod. */
  const open: { depth: number; field: string | undefined }[] = []
  for (const [number, line] of lines.entries()) {
    if (CODE_LINE.test(line)) continue
    const [, indent = '', key] = /^([ -]*)(?:([\w./-]+):(?:\s|$))?/.exec(line) ?? []
    // The items of a list can be as far left as its key.
    const depth = key === undefined ? Number(/indent (\d+)/.exec(line)?.[1] ?? indent.length) + 1 : indent.length
    const around = key === undefined ? open.findLast(outer => outer.depth < depth) : closeUpTo(open, depth)
    const field = around?.field ?? (key === undefined || KEYS_ABOVE_POD_FIELDS.test(key) ? undefined : key)
    if (key !== undefined) open.push({ depth, field })
    while (fields.length <= number) fields.push(field)
  }
  return fields
}

/** Returns the key that stays open. */
function closeUpTo<Key extends { depth: number }>(open: Key[], depth: number): Key | undefined {
  while ((open.at(-1)?.depth ?? -1) >= depth) open.pop()
  return open.at(-1)
}
