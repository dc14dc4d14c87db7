/**
 * Finds policies, roles and bindings that are disabled, either by chart values or because no kustomization includes
 * them.
 */

import { joinShortList } from '../../analyzers/quoting.ts'
import type { ValuesToggle } from '../../api/target.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import type { Task } from '../../base/task.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { isChart } from '../charts/chart-target.ts'
import { canPrintKind } from '../charts/template-kinds.ts'
import { resolvePath } from '../kustomize/kustomization.ts'
import type { Snapshot } from '../snapshot.ts'
import { isEnabled, isEntryPoint } from '../target.ts'
import { type ChosenCluster, joinTargets } from '../target-selection/chosen-cluster.ts'

/** A variant of a cluster in which a disabled file, template or rule is enabled. */
export interface Toggle {
  /** "networkPolicy.enabled=true", "base/network-policy.yaml" */
  title: string
  cluster: ChosenCluster
  /** The values to set. Only present for a chart. */
  values?: ValuesToggle
}

interface Toggles {
  toggles: Toggle[]
  /** Enables all optional files at once, because a role and its binding can be in different files. */
  together: Toggle | undefined
  /** The number of candidates that were skipped because of the limit. */
  untried: number
}

/** Finds the optional parts and templates that are disabled, and that add objects of these kinds. */
export function* findDisabledParts(
  snapshot: Snapshot,
  { targets: asked, parts }: ChosenCluster,
  kinds: readonly string[],
): Task<Toggles> {
  const { built } = yield* snapshot.targets()
  const components = built.filter(target => !isEnabled(target) && !isEntryPoint(target))
  const targets = [...new Set([...asked, ...components])]
  const optional = new Set(
    targets.flatMap(({ resources }) =>
      resources.flatMap(({ object, optional }) =>
        optional !== undefined && !parts.includes(optional) && kinds.includes(object.kind ?? '') ? optional : [],
      ),
    ),
  )
  const templates = targets
    .filter(isChart)
    .flatMap(chart => chart.silent.map(template => ({ chart, template })))
    .filter(({ template }) => canPrintKind(template, kinds))
  const toggles: Toggle[] = [...optional].slice(0, INPUT_LIMITS.alternatives).map(part => ({
    title: snapshot.nameOf(part),
    cluster: joinTargets(snapshot, targets, [...parts, part]),
  }))
  for (const { chart, template } of templates.slice(0, INPUT_LIMITS.alternatives)) {
    const changed = yield* chart.withTemplate(template)
    const title = changed?.set.join(' and ')
    if (!changed || title === undefined || changed.target.gaps.length > chart.gaps.length) continue
    if (toggles.some(known => known.title === title)) continue
    const others = targets.map(target => (target === chart ? changed.target : target))
    const values = { target: chart.path, set: changed.set }
    toggles.push({ title, cluster: joinTargets(snapshot, others, parts), values })
  }
  const over = (count: number) => Math.max(count - INPUT_LIMITS.alternatives, 0)
  const title = joinShortList([...optional], 'and', snapshot.nameOf)
  const together =
    optional.size > 1 ? { title, cluster: joinTargets(snapshot, targets, [...parts, ...optional]) } : undefined
  return { toggles, together, untried: over(optional.size) + over(templates.length) }
}

/** Finds the chart values that add a rule, peer or port to these rendered policies. */
export function* findDisabledRules(
  snapshot: Snapshot,
  { targets, parts }: ChosenCluster,
  policies: readonly KubernetesObject[],
): Task<Toggle[]> {
  const paths = new Set(policies.map(({ uri }) => resolvePath(uri)))
  const toggles: Toggle[] = []
  for (const chart of targets.filter(isChart)) {
    const templates = chart.chart.files.filter(({ path }) => paths.has(path))
    const sets = templates.length > 0 ? (yield* chart.findItemToggles(templates)).toggles : []
    for (const set of sets.filter(({ length }) => length > 0).slice(0, INPUT_LIMITS.alternatives)) {
      const changed = yield* chart.withValues(set)
      if (changed.gaps.length > chart.gaps.length) continue
      const others = targets.map(target => (target === chart ? changed : target))
      const values = { target: chart.path, set }
      toggles.push({ title: set.join(' and '), cluster: joinTargets(snapshot, others, parts), values })
    }
  }
  return toggles
}
