/**
 * A request for an account can imply a second release of a chart that a script installs elsewhere. A list of holders takes no entry
 * from such a guess, but names it if a binding expects that account.
 */

import { titleOfTarget } from '../../../api/target-names.ts'
import { concatTask, type Task } from '../../../base/task.ts'
import { toReleaseOptions } from '../../charts/chart-target.ts'
import { hasNameAsWords } from '../../files/paths.ts'
import { deployForAccounts, listUndefinedAccounts } from '../../target-selection/bound-accounts.ts'
import { addTarget, joinTargets } from '../../target-selection/joined-targets.ts'
import { isListOfHolders } from '../../target-selection/missing-names.ts'
import { hasParticipant } from '../../target-selection/query.ts'
import { type QueryContext, toSelectionQuery } from '../context.ts'
import type { Condition, Row } from '../rows.ts'

export function* findSecondReleases<T>(context: QueryContext<T>, { cluster, value }: Row<T>): Task<Condition[]> {
  const { snapshot, selection, query, options } = context
  if (!isListOfHolders(toSelectionQuery(query)) || selection.selected.length > 0) return []
  const { publishedCharts, built } = yield* snapshot.targets()
  const accounts = publishedCharts.length > 0 ? listUndefinedAccounts(selection.candidates, snapshot.settings) : []
  return yield* concatTask(accounts.length > 0 ? publishedCharts : [], function* (published) {
    const installers = built.filter(({ releases }) =>
      releases?.some(({ chart }) => chart.folder === published.chart.folder),
    )
    const expected = accounts.filter(
      account =>
        hasNameAsWords(account.name, published.chart.name) && !installers.some(each => hasParticipant(each, account)),
    )
    const releases = yield* deployForAccounts(published, expected, toReleaseOptions(options))
    return yield* concatTask(releases, function* (release): Task<Condition[]> {
      const joined = yield* context.ask(addTarget(snapshot, cluster, release))
      // Two lists count as the same if their entries are in the same lines, whatever namespace they have.
      const alone = yield* context.ask(joinTargets(snapshot, [release]))
      if (query.isSame(value, joined.value) && query.weightOf(alone.value) === 0) return []
      const name = titleOfTarget(snapshot.nameOf(release.path))
      return [{ reason: `whether ${name} is also installed in namespace ${release.namespace}`, keepsVerdict: true }]
    })
  })
}
