import { type Chart, readChartObject } from '../../cluster/chart.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { documentAsObject } from '../../objects/whole-object.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'

/** Finds the chart whose templates folder contains the object's file. */
export function findChartOfTemplate({ uri }: KubernetesObject, { files }: Snapshot): Chart | undefined {
  const end = `/${uri}`.lastIndexOf('/templates/')
  const file = end < 0 ? undefined : files.get(`${uri.slice(0, end)}Chart.yaml`)
  const [object] = file?.documents().flatMap(({ document }) => documentAsObject(file.uri, document) ?? []) ?? []
  return object && readChartObject(object)
}
