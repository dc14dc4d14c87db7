/**
 * Finds out what a diff must watch if templates fail for lack of a library chart. Its helpers can read any value of the chart that
 * includes them. That matters if they print a Role's rules, but not if they only print its name and labels. To tell these apart,
 * the templates are rendered again with a stub for each missing helper.
 */

import { ROLES_AND_BINDINGS } from '../../analyzers/rbac/reads.ts'
import type { Task } from '../../base/task.ts'
import { CONNECTION_POLICY_KINDS } from '../../cluster/network-policy-kinds.ts'
import type { ChartFile, Release, Rendering } from '../../helm/model/types.ts'
import { type Chart, renderChart } from '../../helm/render/chart.ts'
import {
  canChangeValues,
  canPrintKind,
  findTemplateKinds,
  isTopLevelHelper,
  listWrittenKinds,
} from './template-kinds.ts'

export interface MissingHelpers {
  /** Whether they may print a role, binding or policy, or more of one than names and labels. */
  mayDecideAccess: boolean
  /** The roles, bindings and policies that each failed template prints with stubs, as a text to compare. */
  stubbedPolicies?: ReadonlyMap<ChartFile, string>
}

const POLICY_KINDS = [...ROLES_AND_BINDINGS, ...CONNECTION_POLICY_KINDS, 'CSIDriver']

/** Starts the output of each stub. */
const STUB = 'zq0x-'

/** Prints what a helper is called with, such as (dict "value" .Values.rules "context" $), without the chart's whole context. */
const PRINT_ARGUMENTS = `{{ $map := kindIs "map" . }}{{ if not (and $map .Values) }}
{{- range ternary . (list .) (or $map (kindIs "slice" .)) }}
{{- if not (and (kindIs "map" .) .Values) }}{{ toJson . }}{{ end }}{{ end }}{{ end }}`

/** A name becomes part of a template, so it loses its special characters. */
const toMarker = (helper: string): string => `${STUB}${helper.replace(/\W/g, '.').toLowerCase()}-x`

export function* analyzeMissingHelpers(chart: Chart, release: Release, { gaps }: Rendering): Task<MissingHelpers> {
  const templates = gaps
    .flatMap(({ cause, template }) => (cause === 'dependency' && template ? template : []))
    .filter(template => canPrintKind(template, POLICY_KINDS))
  if (templates.length === 0) return { mayDecideAccess: false }
  // A template without a kind leaves whole objects to helpers, so the second rendering can be skipped.
  if (templates.some(template => listWrittenKinds(template.text()).length === 0)) return { mayDecideAccess: true }

  const helpers = new Set<string>()
  const stubbed = yield* renderChart(chart, {
    ...release,
    skips: file => !templates.includes(file) && !canChangeValues(file),
    stubHelper(name) {
      helpers.add(name)
      return toMarker(name) + PRINT_ARGUMENTS
    },
  })
  return {
    mayDecideAccess: !printsOnlyNamesAndLabels([...helpers], templates, stubbed),
    stubbedPolicies: new Map(templates.map(template => [template, readPolicies(template, stubbed)])),
  }
}

/** Whether the stub of each helper arrives in the output, and only where it cannot add a rule, a subject or an object. */
function printsOnlyNamesAndLabels(
  helpers: readonly string[],
  templates: readonly ChartFile[],
  { outputs, gaps }: Rendering,
): boolean {
  if (gaps.some(({ dependency, continued }) => dependency === undefined && !continued)) return false
  const output = outputs.map(({ text }) => text).join('---\n')
  // A result that leaves no trace was used in a condition, or was parsed.
  if (helpers.some(name => !output.includes(toMarker(name)))) return false
  const topLevelLines = templates.flatMap(template => template.text().split('\n')).filter(isTopLevelHelper)
  if (topLevelLines.some(line => helpers.some(name => line.includes(`"${name}"`)))) return false
  return !withoutNamesAndLabels(keepPolicies(output)).includes(STUB)
}

/** A label that adds a ClusterRole to another one, in YAML or JSON. Other labels can have the version of an image. */
const AGGREGATION_LABEL = /aggregate-to-[\w-]+\W+\w+/g

const readPolicies = (template: ChartFile, { outputs }: Rendering): string =>
  outputs
    .filter(({ origin }) => origin.file === template)
    .map(({ text }) => keepPolicies(text))
    .flatMap(text => [withoutBlocks(text, ['labels', 'annotations']), ...(text.match(AGGREGATION_LABEL) ?? [])])
    .join()

const keepPolicies = (output: string): string =>
  output
    .split(/^---/m)
    .filter(document => findTemplateKinds(document)?.some(kind => POLICY_KINDS.includes(kind)) ?? true)
    .join('---')

const withoutNamesAndLabels = (text: string): string =>
  withoutBlocks(text, ['metadata', 'matchLabels', 'matchExpressions', 'resourceNames']).replace(
    /\b(?:apiVersion|name|namespace|matchLabels|resourceNames): [^,}\n]*/g,
    '',
  )

/** Removes the fields with these keys. It goes by indentation, because a stub in place of several lines is not valid YAML. */
function withoutBlocks(text: string, keys: readonly string[]): string {
  const keptLines: string[] = []
  let removedDepth = Infinity
  for (const line of text.split('\n').filter(line => /^\s*[^\s#]/.test(line))) {
    const [, indent = '', key = ''] = /^((?: |- )*)(?:(\w+):)?/.exec(line) ?? []
    if (indent.length > removedDepth) continue
    removedDepth = keys.includes(key) ? indent.length : Infinity
    if (!keys.includes(key)) keptLines.push(line)
  }
  return keptLines.join('\n')
}
