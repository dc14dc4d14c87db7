/**
 * Finds out what a diff must watch if templates fail for lack of a library chart. Its helpers can read any value of the chart that
 * includes them. That matters if they print a Role's rules, but not if they only print its name and labels. To tell these apart,
 * the templates are rendered again with a stub for each missing helper.
 */

import { ROLES_AND_BINDINGS } from '../../analyzers/rbac/reads.ts'
import type { Task } from '../../base/task.ts'
import { NETWORK_POLICY_KINDS } from '../../cluster/network-policy-kinds.ts'
import type { ChartFile, Release, Rendering } from '../../helm/model/types.ts'
import { type Chart, renderChart } from '../../helm/render/chart.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { canChangeValues, canPrintKind, findFileKinds, findTemplateKinds } from './template-kinds.ts'

export interface MissingHelpers {
  /** Whether they may print a role, binding or policy, or more of one than names and labels. */
  mayDecideAccess: boolean
  /** The roles, bindings and policies that each failed template prints with stubs, without their labels and annotations. */
  stubbedPolicies?: ReadonlyMap<ChartFile, string>
}

const POLICY_KINDS = [...ROLES_AND_BINDINGS, ...NETWORK_POLICY_KINDS, 'CSIDriver']

/** If a template branches on a helper's result or parses it, the stub leaves no trace in the output. */
const COMPUTES_WITH_HELPER = /\{\{-?\s*(?:if|else|with|range)\b[^{}]*\binclude\b|\bfrom(?:Yaml|Json)/

export function* analyzeMissingHelpers(chart: Chart, release: Release, { gaps }: Rendering): Task<MissingHelpers> {
  const templates = gaps
    .flatMap(({ cause, template }) => (cause === 'dependency' && template ? template : []))
    .filter(template => canPrintKind(template, POLICY_KINDS))
  if (templates.length === 0) return { mayDecideAccess: false }
  if (templates.some(template => findFileKinds(template) === undefined || COMPUTES_WITH_HELPER.test(template.text())))
    return { mayDecideAccess: true }

  const skips = (file: ChartFile) => !templates.includes(file) && !canChangeValues(file)
  const stubbed = yield* renderChart(chart, { ...release, skips, stubsMissingHelpers: true })
  const stubbedPolicies = new Map(templates.map(template => [template, readPolicies(template, stubbed)]))
  const stillFails = stubbed.gaps.some(({ dependency, continued }) => dependency === undefined && !continued)
  const hasStub = stubbed.outputs.some(({ text }) => hasPlaceholder(withoutNamesAndLabels(keepPolicies(text))))
  return { mayDecideAccess: stillFails || hasStub, stubbedPolicies }
}

const readPolicies = (template: ChartFile, { outputs }: Rendering): string =>
  outputs
    .filter(({ origin }) => origin.file === template)
    .map(({ text }) => withoutBlocks(keepPolicies(text), ['labels', 'annotations']))
    .join()

const keepPolicies = (output: string): string =>
  output
    .split(/^---/m)
    .filter(document => findTemplateKinds(document)?.some(kind => POLICY_KINDS.includes(kind)) ?? true)
    .join('---')

const withoutNamesAndLabels = (text: string): string =>
  withoutBlocks(text, ['metadata', 'matchLabels', 'resourceNames']).replace(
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
