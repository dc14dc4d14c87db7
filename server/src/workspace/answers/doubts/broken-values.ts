import { concatTask, type Task } from '../../../base/task.ts'
import { isChart } from '../../charts/chart-target.ts'
import type { QueryContext } from '../context.ts'
import type { Condition, Row } from '../rows.ts'
import { createRemedy } from '../scenarios/trials.ts'
import { hasSyntaxError, listValuesOfRelease } from '../scenarios/values-files.ts'

/** A values file that is invalid YAML cannot be tried, so it may give any verdict. */
export function* findBrokenValuesFiles<T>(context: QueryContext<T>, { cluster }: Row<T>): Task<Condition[]> {
  const files = yield* concatTask(cluster.targets.filter(isChart), release =>
    listValuesOfRelease(release, context.snapshot),
  )
  const broken = files.find(hasSyntaxError)
  if (!broken) return []
  const reason = `${context.snapshot.nameOf(broken.path)}, which is invalid YAML`
  return [{ reason, unread: reason, keepsVerdict: true, remedy: createRemedy('repair-template', 'fix that file') }]
}
