/** A toggle that changes a verdict is only a note, unless a program that no reader evaluates names both the chart and that toggle. */

import { isCodeFileName } from '../../../base/file-names.ts'
import { concatTask, type Task } from '../../../base/task.ts'
import type { NamedText } from '../../../cluster/search-scope.ts'
import { isChart } from '../../charts/chart-target.ts'
import { createSettingTest, isUnevaluatedProgram } from '../../installed/unevaluated-programs.ts'
import type { Snapshot } from '../../snapshot/snapshot.ts'
import { listPolicyKinds } from '../../target-selection/contents.ts'
import { isFinalValue, type QueryContext } from '../context.ts'
import { chooseShownRow } from '../evaluate-rows.ts'
import { listPassedTexts } from '../passed-texts.ts'
import type { Row } from '../rows.ts'
import { varyRow } from './build.ts'
import { extendRowName, type Trial, toTrial } from './trials.ts'

const listPrograms = (snapshot: Snapshot): NamedText[] =>
  listPassedTexts(snapshot, ({ path }) => isCodeFileName(path)).filter(({ name, text }) =>
    isUnevaluatedProgram(name, text()),
  )

export function* guessNamedToggles<T>(context: QueryContext<T>, rows: readonly Row<T>[]): Task<Trial[]> {
  const { snapshot, query } = context
  const { charts } = yield* snapshot.targets()
  const row = chooseShownRow(rows, context)
  const releases = row.cluster.targets
    .filter(isChart)
    .filter(release => charts.some(({ path, isNamed }) => path === release.path && !isNamed))
  return yield* concatTask(isFinalValue(query, row.value) ? [] : releases, function* (release) {
    const programs = snapshot
      .memo(listPrograms)
      .filter(({ text }) => text().includes(release.chart.name))
      .map(({ name, text }) => ({ name, sets: createSettingTest(text()) }))
    if (programs.length === 0) return []
    const isNamed = (argument: string) => programs.some(({ sets }) => sets(argument))
    const { toggles } = yield* release.findKindToggles(listPolicyKinds(query.analyzer.id), isNamed)
    return toggles.flatMap(set => {
      const program = programs.find(({ sets }) => set.length > 0 && set.every(sets))
      if (!program) return []
      return toTrial({
        type: 'named toggle',
        title: extendRowName(row.name, `${set.join(' and ')}, as in ${program.name}`),
        original: { cluster: row.cluster, name: extendRowName(row.name, 'the default values') },
        scenario: varyRow(context, row, { type: 'toggle', target: release.path, set }),
      })
    })
  })
}
