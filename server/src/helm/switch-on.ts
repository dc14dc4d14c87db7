/** Finds the booleans that make a template print something, by trying those that it reads. */

import { INPUT_LIMITS } from '../base/limits.ts'
import type { Task } from '../base/task.ts'
import { createRenderBudget, RenderError } from './failure.ts'
import type { LoadedChart } from './load.ts'
import { collectDefinitions, hasRenderedContent, planRendering, runTemplate } from './plan.ts'
import { attemptWithinRepository, type RepositoryBudget } from './repository-budget.ts'
import type { ChartFile, Release } from './types.ts'
import { type Dict, isDict } from './value.ts'

interface Switch {
  /** As --set writes it. */
  path: string
  value: boolean
  /** The values do not have the key, so only its use shows that it is a boolean. */
  isNew: boolean
}

export const escapeSetKey = (key: string): string => key.replace(/[\\.,=[]/g, '\\$&')
const formatSwitch = ({ path, value }: Switch): string => `${path}=${value}`

/** The start of the paths in each map. A subchart's globals are set at the top. */
export function collectPathPrefixes(values: Dict): Map<Dict, string> {
  const prefixes = new Map([[values, '']])
  for (const [dict, prefix] of prefixes) {
    for (const [key, { value }] of dict)
      if (isDict(value)) prefixes.set(value, `${key === 'global' && dict.type ? '' : prefix}${escapeSetKey(key)}.`)
  }
  return prefixes
}

/** Renders only this template. Returns true if it prints something, and otherwise what can be tried next. */
function trySwitches(
  chart: LoadedChart,
  release: Release,
  file: ChartFile,
  switches: readonly Switch[],
): true | Switch[] {
  const plan = planRendering(chart, {
    ...release,
    values: [...release.values, ...switches.map(valueSwitch => ({ set: formatSwitch(valueSwitch) }))],
  })
  const [prefixes, definitions] = [collectPathPrefixes(plan.values), collectDefinitions(plan)]
  const nextSwitches = new Map<string, Switch>()
  const usedAsValue = new Set<string>()
  const onRead = (dict: Dict, key: string, isCondition: boolean) => {
    if (!prefixes.has(dict)) return
    const [path, value] = [prefixes.get(dict) + escapeSetKey(key), dict.get(key)?.value ?? null]
    if (!isCondition) usedAsValue.add(path)
    if (typeof value === 'boolean' || (value === null && isCondition))
      nextSwitches.set(path, { path, value: !value, isNew: value === null })
  }
  const prints = plan.templates.some(
    template => template.file === file && hasRenderedContent(runTemplate(template, definitions, onRead).text),
  )
  if (switches.some(({ path, isNew }) => isNew && usedAsValue.has(path))) return []
  for (const { path } of switches) nextSwitches.delete(path)
  const rank = ({ value, isNew }: Switch) => (isNew ? 2 : value ? 0 : 1)
  return prints || [...nextSwitches.values()].sort((a, b) => rank(a) - rank(b))
}

/** A breadth-first search, so the first result has the fewest switches. */
export function* findFewestSwitches(
  chart: LoadedChart,
  release: Release,
  file: ChartFile,
  repository: RepositoryBudget,
): Task<string[] | undefined> {
  const budget = createRenderBudget()
  const queue = new Map<string, readonly Switch[]>([['', []]])
  for (const switches of queue.values()) {
    const result = attemptWithinRepository(repository, budget, () => trySwitches(chart, release, file, switches))
    if (budget.steps < 0) return undefined
    if (result === true) return switches.map(formatSwitch)
    for (const next of result instanceof RenderError ? [] : result) {
      const more = [...switches, next]
      if (queue.size < INPUT_LIMITS.alternatives) queue.set(more.map(formatSwitch).sort().join(), more)
    }
    yield
  }
  return undefined
}
