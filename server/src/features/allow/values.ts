/** The edits that only change the values of a chart: a switch, or a list that a template prints. */

import { type CandidateEdit, type Denial, objectsOfEdit } from '../../analyzers/candidate-edit.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { listAnd } from '../../base/wording.ts'
import { type InstalledChart, installedChartOf } from '../../workspace/charts/install.ts'
import {
  findListValues,
  findToggleValues,
  formatCutSearch,
  searchInTemplates,
  type ValueChange,
  type ValueSearch,
} from '../../workspace/charts/policy-templates.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Change, Json } from '../../yaml/change.ts'
import type { FileEdit } from './file-edit.ts'
import { namesRelease, withoutReleaseLabels } from './release.ts'
import { findValuesPlace, writeValues } from './user-values.ts'

/** A candidate edit that is written as values. */
export interface ValuesCandidateEdit {
  candidateEdit: CandidateEdit
  fileEdits: FileEdit[]
  /** For a list: the same candidate edit as a change of objects. A switch has none. */
  ofObject: CandidateEdit | undefined
  /** The values are the chart's own, and not those of one of its users. */
  isDefault: boolean
  installed: InstalledChart
  /** The list has the peers of a rule that the template already has for the port. */
  isPeerList?: boolean
}

/** Finds the values that may remove a denial. `kinds` are those of the objects that decide. */
export function* proposeValues(
  denial: Denial,
  kinds: readonly string[],
  snapshot: Snapshot,
  omissions: Set<string>,
): Task<ValuesCandidateEdit[]> {
  const charts = new Set(
    denial.candidateEdits
      .flatMap(({ edits }) => edits.flatMap(objectsOfEdit))
      .flatMap(object => installedChartOf(object) ?? []),
  )
  const byChart = yield* mapTask(charts, installed => editsForChart(installed, denial, kinds, snapshot, omissions))
  return byChart.flat()
}

/**
 * The edits of a chart's values that can remove a denial: a switch that turns on a template, or items in a list of
 * further rules. The chart's own values.yaml gets no items that name one release.
 */
function* editsForChart(
  installed: InstalledChart,
  { candidateEdits, isPromising = () => true }: Denial,
  kinds: readonly string[],
  snapshot: Snapshot,
  omissions: Set<string>,
): Task<ValuesCandidateEdit[]> {
  const place = findValuesPlace(installed, snapshot)
  if (!place) return []
  const search = searchInTemplates(installed, kinds)
  const where = snapshot.nameOf(place.file.path)
  const toValuesCandidateEdit = (
    candidateEdit: CandidateEdit,
    values: readonly ValueChange[],
    ofObject?: CandidateEdit,
  ): ValuesCandidateEdit => ({
    candidateEdit,
    fileEdits: writeValues(place, values),
    ofObject,
    isDefault: place.isDefault,
    installed,
  })

  const { toggles, isCut } = yield* findToggleValues(search, isPromising)
  if (isCut) omissions.add(`${formatCutSearch(installed.chart)}.`)
  const inValues = toggles.map(values =>
    toValuesCandidateEdit(
      { title: `Set ${listAnd(values.map(formatToggle))} in ${where}`, edits: [], isUsual: true },
      values,
    ),
  )
  for (const candidateEdit of candidateEdits) {
    const isNewObject = candidateEdit.edits.some(edit => 'values' in edit)
    for (const exactItems of listItemsToSupply(installed, candidateEdit)) {
      const items = place.isDefault ? exactItems.map(item => withoutReleaseLabels(item, installed)) : exactItems
      const isPeerList = candidateEdit.edits.some(edit => 'object' in edit && edit.addedPeers === exactItems)
      if (place.isDefault && namesRelease(items, installed)) continue
      for (const values of yield* listsFor(search, items, isNewObject ? toggles : [])) {
        const title = `${candidateEdit.title} with ${listAnd(values.map(formatPath))} in ${where}`
        inValues.push({ ...toValuesCandidateEdit({ ...candidateEdit, title }, values, candidateEdit), isPeerList })
      }
    }
  }
  return inValues.filter(({ fileEdits }) => fileEdits.length > 0)
}

/**
 * Searches the values for a list that would print these items. A list can belong to an object that is disabled, so
 * it is also searched for with each switch.
 */
function* listsFor(
  search: ValueSearch,
  items: readonly Json[],
  toggles: readonly (readonly ValueChange[])[],
): Task<ValueChange[][]> {
  const byToggle = yield* mapTask([[], ...toggles], function* (values) {
    return (yield* findListValues(search, items, values)).map(list => [...values, list])
  })
  return distinctBy(byToggle.flat(), values => values.at(-1)?.keys.join())
}

/**
 * What a list of values would have to supply, as alternatives: whole items for one list of an object of the chart, only the
 * peers of such an item, or the items of new objects.
 */
function listItemsToSupply(
  installed: InstalledChart,
  { edits: [edit, ...further] }: CandidateEdit,
): (readonly Json[])[] {
  if (!edit || further.length > 0 || !objectsOfEdit(edit).some(object => installedChartOf(object) === installed))
    return []
  if ('values' in edit) return edit.items ? [edit.items] : []
  const [first, ...rest] = edit.changes
  if (!first || rest.some(({ path }) => path.join() !== first.path.join())) return []
  return [edit.changes.flatMap(itemsAddedBy), edit.addedPeers ?? []].filter(
    items => items.length > 0 && items.every(item => typeof item === 'object'),
  )
}

/** A template can leave out a key whose list is empty. The change then adds the whole list. */
function itemsAddedBy(change: Change): Json[] {
  if (change.op === 'append') return [change.value]
  return 'value' in change && Array.isArray(change.value) ? change.value : []
}

const formatPath = ({ keys }: ValueChange): string => keys.join('.')

const formatToggle = (change: ValueChange): string =>
  `${formatPath(change)}=${Array.isArray(change.value) ? `{${change.value.join(',')}}` : change.value}`
