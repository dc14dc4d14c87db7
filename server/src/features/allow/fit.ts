/**
 * Decides whether an edit that allows a request also suits the repository. For example, it should not cause a new
 * warning.
 */

import {
  type CandidateEdit,
  type Denial,
  type DeniedSide,
  objectsOfEdit,
} from '../../analyzers/contract/candidate-edit.ts'
import type { CheckOptions } from '../../api/problem.ts'
import { mapTask, type Task } from '../../base/task.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { type InstalledChart, installedChartOf } from '../../workspace/charts/install.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { readObjectName } from '../../workspace/targets/resource.ts'
import { checkDocumentTask } from '../check/diagnostics.ts'
import { findKeyInTemplate } from '../fix/source-edits/template.ts'

const isFromChart = (object: KubernetesObject | undefined, { chart }: InstalledChart): boolean =>
  object !== undefined && installedChartOf(object)?.chart === chart

const hasPeerInChart = ({ peer }: DeniedSide, installed: InstalledChart): boolean =>
  peer.type === 'pod' && isFromChart(peer.workload, installed)

/**
 * Checks whether all denied peers belong to the chart itself. Every user of the chart then needs the edit, so it
 * belongs in a template. Rule lists in the values are meant for external peers.
 */
export const isInternalToChart = ({ sides = [] }: Denial, installed: InstalledChart): boolean =>
  sides.every(side => hasPeerInChart(side, installed))

/**
 * Checks whether a candidate edit would hard-code an installation-specific ingress peer in a chart's template. Egress
 * rules are exempt because they are usually the same for all users. A template with a namespaceSelector is also exempt,
 * because it already refers to pods outside the chart.
 */
export function addsCallerToChart(candidateEdit: CandidateEdit, { sides = [] }: Denial, snapshot: Snapshot): boolean {
  const ingress = sides.find(({ side }) => side === 'ingress')
  if (!ingress || candidateEdit.correction) return false
  return candidateEdit.edits.some(edit => {
    const objects = objectsOfEdit(edit)
    const installedChart = objects[0] && installedChartOf(objects[0])
    // If an Application or HelmRelease in the repository installs the chart, that counts as its only installation.
    if (!installedChart || installedChart.inlineValues || hasPeerInChart(ingress, installedChart)) return false
    if (ingress.selectedEnd && !isFromChart(ingress.selectedEnd, installedChart)) return false
    return ingress.peer.type === 'address'
      ? ingress.peer.hasIp
      : !objects.some(object => hasNamespaceSelector(object, snapshot))
  })
}

/** Searches the template text, so a namespaceSelector in a disabled block also counts. */
function hasNamespaceSelector(built: KubernetesObject, snapshot: Snapshot): boolean {
  const template = findKeyInTemplate(built, [...built.path, 'spec'], snapshot)?.text ?? built.document.text
  return /\bnamespaceSelector:/.test(template)
}

/** Checks whether an edit introduces a `check` error or warning in the edited files. */
export function* addsWarning(
  before: Snapshot,
  after: Snapshot,
  uris: readonly string[],
  options: CheckOptions,
): Task<boolean> {
  const rulesAfter = yield* listBrokenRules(after, uris, options)
  if (rulesAfter.size === 0) return false
  const rulesBefore = yield* listBrokenRules(before, uris, options)
  return [...rulesAfter].some(([rule, problems]) => problems.length > (rulesBefore.get(rule)?.length ?? 0))
}

/** Returns the errors and warnings in the given files, grouped by rule. */
function* listBrokenRules(snapshot: Snapshot, uris: readonly string[], options: CheckOptions) {
  const documents = uris.flatMap(uri =>
    (snapshot.files.get(uri)?.stream().documents ?? []).map(document => ({ uri, document })),
  )
  const problems = (yield* mapTask(documents, ({ uri, document }) =>
    checkDocumentTask(uri, document, { ...options, snapshot }),
  )).flat()
  return Map.groupBy(
    problems.filter(({ severity }) => severity === 'error' || severity === 'warning'),
    ({ rule }) => rule,
  )
}

/**
 * Checks whether a candidate edit grants a namespaced request through a ClusterRole that an earlier step of the same
 * edit created.
 */
export function widensNewClusterRole(
  { edits }: CandidateEdit,
  { requests }: Denial,
  earlier: readonly CandidateEdit[],
): boolean {
  if (!requests.some(request => 'verb' in request && request.namespace)) return false
  const newNames = earlier
    .flatMap(candidateEdit => candidateEdit.edits.flatMap(edit => ('values' in edit ? edit.values : [])))
    .flatMap(({ kind, metadata }) => (kind === 'ClusterRole' ? metadata.name : []))
  return edits.some(
    edit =>
      'object' in edit && edit.object.kind === 'ClusterRole' && newNames.includes(readObjectName(edit.object).name),
  )
}
