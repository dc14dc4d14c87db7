/** Says which line of a script, a helmfile or Terraform installs the objects of an answer. */

import type { InstalledBy } from '../../api/target.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import type { PlacedStatement } from '../../helm/analysis/call-graph.ts'
import { buildCallGraph } from '../../helm/analysis/call-graph.ts'
import type { Origin } from '../../helm/model/types.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { elidePlaceholders } from '../../yaml/placeholder.ts'
import { findOriginOfKey } from '../charts/deciding-values.ts'
import type { InstalledChart } from '../charts/install.ts'
import { installedChartOf } from '../charts/install.ts'
import { listAccessReaders } from '../charts/policy-lines.ts'
import { formatLine, lineOfOrigin } from '../snapshot/gap-places.ts'
import type { Snapshot } from '../snapshot/snapshot.ts'
import { groupInputsByKey, inputsOfValues } from '../targets/gap-inputs.ts'
import type { Target } from '../targets/target.ts'

/** `deciding` are the objects that decide the answer, and `others` those that only have its accounts or pods. */
export function listInstallerLines(
  deciding: readonly KubernetesObject[],
  others: readonly KubernetesObject[],
  snapshot: Snapshot,
): InstalledBy[] {
  const lines = [...Map.groupBy([...deciding, ...others], installedChartOf)].flatMap(
    ([installed, objects]): InstalledBy | [] => {
      const templates = objects.filter(object => deciding.includes(object)).map(({ rendered }) => rendered?.template)
      return (installed && findInstallerLine(installed, new Set(templates), snapshot)) ?? []
    },
  )
  return distinctBy(lines, ({ place }) => place)
}

export const describeReleases = ({ resources }: Target, snapshot: Snapshot): string[] =>
  [...new Set(resources.map(({ object }) => installedChartOf(object)))].flatMap(installed => {
    const place = installed && findInstallerLine(installed, new Set(), snapshot)?.place
    if (!installed || !place) return []
    const { chart, release } = installed
    return elidePlaceholders(`chart ${chart.name} at ${place}, release ${release.name}, namespace ${release.namespace}`)
  })

type Templates = ReadonlySet<string | undefined>

/** Finds the line that installs a chart, and that of the value if the installer sets exactly one that these templates read. */
export function findInstallerLine(
  installed: InstalledChart,
  templates: Templates,
  snapshot: Snapshot,
): InstalledBy | undefined {
  // An installer that cannot be evaluated has no line for the chart.
  if (!installed.installer?.origin.end) return undefined
  const { origin } = installed.installer
  const [key, ...otherKeys] = listDecidingKeys(installed, templates)
  const place = formatLine(lineOfOrigin(origin), snapshot)
  if (key === undefined || otherKeys.length > 0) return { place }
  const keyOrigin = findOriginOfKey(key, installed.release.values) ?? findSetting(key, origin)
  return { place, value: { key, place: formatLine(lineOfOrigin(keyOrigin), snapshot) } }
}

/** Lists the keys that the installer sets, and that the access fields of these templates read. */
function listDecidingKeys({ chart, release }: InstalledChart, templates: Templates): string[] {
  if (templates.size === 0) return []
  const graph = buildCallGraph(chart.loaded)
  const isInTemplates = (reader: PlacedStatement) =>
    [...graph.pathTo(reader).templates].some(file => templates.has(file.text()))
  return [...groupInputsByKey(inputsOfValues(release.values))]
    .filter(
      ([key, inputs]) =>
        !inputs.some(({ shownName }) => shownName) && listAccessReaders([key], graph).some(isInTemplates),
    )
    .map(([key]) => key)
}

/** A block of Terraform, or a command with its continuation lines. */
const STATEMENT = /^(?:.*\{\r?\n[\s\S]*?\n\}|(?:\\\r?\n|.)*)/

function findSetting(key: string, installer: Origin): Origin {
  const [text = ''] = STATEMENT.exec(installer.file.text().slice(installer.start)) ?? []
  const index = [`${key}=`, `"${key}"`].map(spelling => text.indexOf(spelling)).find(each => each >= 0)
  return { ...installer, start: installer.start + (index ?? 0) }
}
