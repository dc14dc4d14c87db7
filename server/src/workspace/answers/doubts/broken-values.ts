import { concatTask, type Task } from '../../../base/task.ts'
import { isChart } from '../../charts/chart-target.ts'
import type { QueryContext } from '../context.ts'
import { createRemedy } from '../readings/reading.ts'
import { hasSyntaxError, listValuesVariantsOf } from '../readings/values-files.ts'
import type { Condition, Row } from '../rows.ts'

/** A values file that is invalid YAML cannot be tried, so it may give any verdict. */
export function* findBrokenValuesFiles<T>(context: QueryContext<T>, { cluster }: Row<T>): Task<Condition[]> {
  const variants = yield* concatTask(cluster.targets.filter(isChart), release => listValuesVariantsOf(context, release))
  const broken = variants.find(({ file }) => hasSyntaxError(file))
  if (!broken) return []
  const reason = `${context.snapshot.nameOf(broken.file.path)}, which is invalid YAML`
  return [{ reason, unread: reason, keepsVerdict: true, remedy: createRemedy('repair-template', 'fix that file') }]
}
