/**
 * Finds policies, roles and bindings that are disabled, either by chart values or because no kustomization includes
 * them.
 */

import { joinShortList } from '../../../analyzers/shared/quoting.ts'
import { distinctBy } from '../../../base/distinct-by.ts'
import { INPUT_LIMITS } from '../../../base/limits.ts'
import type { Task } from '../../../base/task.ts'
import type { ChartFile } from '../../../helm/model/types.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { type ChartTarget, isChart } from '../../charts/chart-target.ts'
import { canPrintKind } from '../../charts/template-kinds.ts'
import { resolvePath } from '../../files/paths.ts'
import type { Snapshot } from '../../snapshot/snapshot.ts'
import type { JoinedTargets } from '../../target-selection/joined-targets.ts'
import type { Guess } from '../../targets/scenario.ts'
import type { Target } from '../../targets/target.ts'
import { listUnusedComponents } from './build.ts'

/** A guess that enables a disabled file, template or rule. */
export interface Toggle {
  /** "networkPolicy.enabled=true", "base/network-policy.yaml" */
  title: string
  guess: Guess
}

const toValuesToggle = ({ path }: ChartTarget, set: readonly string[]): Toggle => ({
  title: set.join(' and '),
  guess: { type: 'toggle', target: path, set },
})

interface Toggles {
  toggles: Toggle[]
  /** Enables all optional files at once, because a role and its binding can be in different files. */
  together: Toggle | undefined
  /** The number of candidates that were skipped because of the limit. */
  untried: number
}

/**
 * Returns toggles that each enable one source of objects of these kinds: a file or component
 * that kustomizations omit (`optional`), or a chart template that prints nothing (`silent`). Both lists are capped.
 * The charts that are not `isRelevant` share the budget of one rendering, because an umbrella chart can take a minute.
 */
export function* findDisabledParts(
  snapshot: Snapshot,
  { targets: clusterTargets, parts: enabledPaths }: JoinedTargets,
  kinds: readonly string[],
  isRelevant: (chart: Target) => boolean = () => true,
): Task<Toggles> {
  const targets = [...new Set([...clusterTargets, ...(yield* listUnusedComponents(snapshot))])]
  const optional = new Set(
    targets.flatMap(({ resources }) =>
      resources.flatMap(({ object, optional }) =>
        optional !== undefined && !enabledPaths.includes(optional) && kinds.includes(object.kind ?? '') ? optional : [],
      ),
    ),
  )
  const disabledTemplates = targets
    .filter(isChart)
    .flatMap(chart => chart.silent.map(template => ({ chart, template })))
    .filter(({ template }) => canPrintKind(template, kinds))
  const enable = (parts: readonly string[]): Toggle => ({
    title: joinShortList(parts, 'and', snapshot.nameOf),
    guess: { type: 'enable', parts },
  })
  const { tried, untried } = yield* enableTemplates(disabledTemplates, isRelevant)
  // Skip a template if no values enable it, or if they make more of the chart unreadable.
  const ofTemplates = tried.flatMap(({ chart, enabledRelease }) =>
    enabledRelease && !hasNewGap(enabledRelease.target, chart) ? toValuesToggle(chart, enabledRelease.set) : [],
  )
  const ofFiles = [...optional].slice(0, INPUT_LIMITS.alternatives).map(part => enable([part]))
  return {
    toggles: distinctBy([...ofFiles, ...ofTemplates], ({ title }) => title),
    together: optional.size > 1 ? enable([...optional]) : undefined,
    untried: Math.max(optional.size - INPUT_LIMITS.alternatives, 0) + untried,
  }
}

/** Renders a release for each disabled template in which it is enabled, within the limits. */
function* enableTemplates(
  templates: readonly { chart: ChartTarget; template: ChartFile }[],
  isRelevant: (chart: Target) => boolean,
) {
  const tried = []
  let remainingSteps: number = INPUT_LIMITS.chart.steps
  for (const { chart, template } of templates.slice(0, INPUT_LIMITS.alternatives)) {
    const isLimited = !isRelevant(chart)
    if (isLimited && remainingSteps < 0) continue
    const stepsBefore = chart.chart.budget.spentSteps()
    tried.push({ chart, enabledRelease: yield* chart.withTemplate(template) })
    if (isLimited) remainingSteps -= chart.chart.budget.spentSteps() - stepsBefore
  }
  return { tried, untried: templates.length - tried.length }
}

const hasNewGap = (toggled: Target, { gaps }: Target): boolean =>
  toggled.gaps.some(({ id }) => !gaps.some(gap => gap.id === id))

/**
 * Finds the --set arguments that add a rule, peer or port to these rendered policies, up to a limit.
 * Skips arguments that make more of the chart unreadable.
 */
export function* findDisabledRules({ targets }: JoinedTargets, policies: readonly KubernetesObject[]): Task<Toggle[]> {
  const paths = new Set(policies.map(({ uri }) => resolvePath(uri)))
  const toggles: Toggle[] = []
  for (const chart of targets.filter(isChart)) {
    const templates = chart.chart.files.filter(({ path }) => paths.has(path))
    const setArgumentLists = templates.length > 0 ? (yield* chart.findItemToggles(templates)).toggles : []
    for (const set of setArgumentLists.filter(({ length }) => length > 0).slice(0, INPUT_LIMITS.alternatives)) {
      if (!hasNewGap(yield* chart.withValues(set), chart)) toggles.push(toValuesToggle(chart, set))
    }
  }
  return toggles
}
