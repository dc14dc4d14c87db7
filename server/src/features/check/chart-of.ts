import { wholeObject } from '../../analyzers/whole-object.ts'
import { type Chart, readChart } from '../../cluster/chart.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

/** The chart that has the object in one of its templates. */
export function chartOf({ uri }: KubernetesObject, { files }: Snapshot): Chart | undefined {
  const end = `/${uri}`.lastIndexOf('/templates/')
  const file = end < 0 ? undefined : files.get(`${uri.slice(0, end)}Chart.yaml`)
  const [object] = file?.documents().flatMap(({ document }) => wholeObject(file.uri, document) ?? []) ?? []
  return object && readChart(object)
}
