/**
 * To compare a disabled block of a chart, the diff invents values that enable it. This file decides whether such values stand for
 * existing users of the chart. If they do not, their effects are reported, but pass `--fail-on danger`.
 */

import type { Diff, DiffEntry } from '../../api/diff.ts'
import { prefilter } from '../../base/prefilter.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { NETWORK_POLICY_KINDS } from '../../cluster/network-policy-kinds.ts'
import type { ReleaseVariant } from '../../workspace/charts/change-coverage.ts'
import {
  type ChartTarget,
  formatAssignment,
  PLACEHOLDER_VALUE,
  splitSetPath,
} from '../../workspace/charts/chart-target.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { SourceFile } from '../../workspace/source-file.ts'
import type { Target } from '../../workspace/target.ts'
import { deref } from '../../yaml/fields.ts'
import { nodeAt } from '../../yaml/locate.ts'
import type { Node } from '../../yaml/tree.ts'
import { listMappings, listScalarTexts } from '../../yaml/walk.ts'

/** Both versions of a chart, and the further values that they are compared with. */
export interface ChartVariant {
  /** Rendered without these values. `before` is undefined for a new chart. */
  charts: { before: ChartTarget | undefined; after: ChartTarget }
  values: ReleaseVariant
}

/**
 * Marks the effects of invented values as passing. They stay as they are if files set all the values, or if the values are an
 * existing switch that now enables something dangerous.
 */
export function* markOptInEffects(effects: Diff, variant: ChartVariant, snapshot: Snapshot): Task<Diff> {
  const entries = [...effects.permissions, ...effects.connections, ...effects.drivers]
  if (entries.length + effects.notCompared.length === 0) return effects
  const { set, assignments, enablesTarget } = variant.values
  const invented = assignments.filter(assignment => !isSetInFiles(assignment, snapshot)).map(formatAssignment)
  if (invented.length === 0) return effects

  const enablesDanger = enablesTarget && entries.some(({ danger }) => danger !== undefined)
  const affectsUsers = enablesDanger && (yield* areReadByBothVersions(invented, variant))
  const mark = <Entry extends DiffEntry>(entry: Entry): Entry => (affectsUsers ? entry : { ...entry, optInValues: set })
  return {
    ...effects,
    permissions: effects.permissions.map(mark),
    connections: effects.connections.map(mark),
    drivers: effects.drivers.map(mark),
    notCompared: effects.notCompared.map(({ isError, ...omission }) => ({ ...omission, passesDanger: true })),
  }
}

/** A version reads a value if its output differs without that value. */
function* areReadByBothVersions(invented: readonly string[], { charts, values }: ChartVariant): Task<boolean> {
  if (!charts.before) return false
  for (const chart of [charts.before, charts.after]) {
    const output = joinOutput(yield* chart.withValues(values.set))
    const withoutOne = yield* mapTask(invented, omitted =>
      chart.withValues(values.set.filter(value => value !== omitted)),
    )
    if (withoutOne.some(release => joinOutput(release) === output)) return false
  }
  return true
}

const joinOutput = ({ resources }: Target): string => resources.map(({ object }) => object.document.text).join()

const mayHaveKeys = prefilter((file: SourceFile, keys: readonly (string | number)[]) =>
  keys.every(key => typeof key === 'number' || file.text().includes(key)),
)

/**
 * Whether a YAML file has the keys and the value of an assignment, at any depth. That finds the values in a helmfile, or in
 * a HelmRelease that no entry point reaches, without knowing these formats.
 */
function isSetInFiles({ path, text }: ReleaseVariant['assignments'][number], { files }: Snapshot): boolean {
  const keys = splitSetPath(path)
  return [...files.values()]
    .filter(file => /\.ya?ml$/.test(file.path) && mayHaveKeys(file, keys))
    .flatMap(file => file.stream().documents)
    .some(({ document }) => listMappings(document.root).some(mapping => hasValue(nodeAt(mapping, keys), text)))
}

/** `text` is in the syntax of --set, where "{a}" is a list. */
function hasValue(node: Node | undefined, text: string): boolean {
  const resolved = deref(node)
  if (resolved?.type === 'sequence') return listScalarTexts(resolved).some(item => `{${item}}` === text)
  return resolved?.type === 'scalar' && String(resolved.value) === text
}

/** Whether a network policy prints a placeholder that was invented for a label. Its connections then concern no real pods. */
export function printsInventedLabel(releases: readonly Target[], { values }: ChartVariant): boolean {
  return (
    values.isMadeUp &&
    releases
      .flatMap(({ resources }) => resources)
      .some(
        ({ object }) =>
          NETWORK_POLICY_KINDS.includes(object.kind ?? '') && listScalarTexts(object.root).includes(PLACEHOLDER_VALUE),
      )
  )
}
