/**
 * To compare a disabled block of a chart, the diff invents values that enable it. This file decides whether existing
 * users of the chart may already set those values. If not, the effects are opt-in: they are reported, but pass
 * `--fail-on danger`.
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

/** Both versions of a chart, and the extra values to render them with. */
export interface ChartVariant {
  /** The charts as rendered without the extra values. `before` is undefined for a new chart. */
  charts: { before: ChartTarget | undefined; after: ChartTarget }
  values: ReleaseVariant
}

/**
 * Marks diff entries as opt-in if they only occur with Helm values that were invented to reach a changed line, such as
 * debug.enabled=true. Opt-in entries pass `--fail-on danger`. Entries are not marked if files in the repository set all
 * the values, or if an existing value now enables something dangerous.
 */
export function* markOptInEffects(effects: Diff, variant: ChartVariant, snapshot: Snapshot): Task<Diff> {
  const entries = [...effects.permissions, ...effects.connections, ...effects.drivers]
  if (entries.length + effects.notCompared.length === 0) return effects
  const { set: setArguments, assignments, enablesTarget } = variant.values
  const inventedValues = assignments.filter(assignment => !isSetInFiles(assignment, snapshot)).map(formatAssignment)
  if (inventedValues.length === 0) return effects

  const enablesDanger = enablesTarget && entries.some(({ danger }) => danger !== undefined)
  const affectsExistingUsers = enablesDanger && (yield* areReadByBothVersions(inventedValues, variant))
  const mark = <Entry extends DiffEntry>(entry: Entry): Entry =>
    affectsExistingUsers ? entry : { ...entry, optInValues: setArguments }
  return {
    ...effects,
    permissions: effects.permissions.map(mark),
    connections: effects.connections.map(mark),
    drivers: effects.drivers.map(mark),
    notCompared: effects.notCompared.map(({ isError, ...omission }) => ({ ...omission, passesDanger: true })),
  }
}

/**
 * Checks whether both chart versions use every invented value. A version uses a value if omitting it changes the
 * output.
 */
function* areReadByBothVersions(inventedValues: readonly string[], { charts, values }: ChartVariant): Task<boolean> {
  if (!charts.before) return false
  for (const chart of [charts.before, charts.after]) {
    const output = joinOutput(yield* chart.withValues(values.set))
    const releasesLackingOneValue = yield* mapTask(inventedValues, omitted =>
      chart.withValues(values.set.filter(value => value !== omitted)),
    )
    if (releasesLackingOneValue.some(release => joinOutput(release) === output)) return false
  }
  return true
}

const joinOutput = ({ resources }: Target): string => resources.map(({ object }) => object.document.text).join()

const mayHaveKeys = prefilter((file: SourceFile, keys: readonly (string | number)[]) =>
  keys.every(key => typeof key === 'number' || file.text().includes(key)),
)

/**
 * Checks whether any YAML file contains an assignment's key path and value, at any depth. This heuristic finds values
 * in a helmfile or an unreferenced HelmRelease without knowing those formats.
 */
function isSetInFiles({ path, text }: ReleaseVariant['assignments'][number], { files }: Snapshot): boolean {
  const keys = splitSetPath(path)
  return [...files.values()]
    .filter(file => /\.ya?ml$/.test(file.path) && mayHaveKeys(file, keys))
    .flatMap(file => file.stream().documents)
    .some(({ document }) => listMappings(document.root).some(mapping => hasValue(nodeAt(mapping, keys), text)))
}

/** Checks whether a node has the value `text`, given in --set syntax, where "{a}" is a list. */
function hasValue(node: Node | undefined, text: string): boolean {
  const resolved = deref(node)
  if (resolved?.type === 'sequence') return listScalarTexts(resolved).some(item => `{${item}}` === text)
  return resolved?.type === 'scalar' && String(resolved.value) === text
}

/**
 * Checks whether a rendered network policy contains an invented placeholder value, such as a label. Its connections
 * then involve no real pods.
 */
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
