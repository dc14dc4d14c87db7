import type { Problem } from '../../api/problem.ts'
import { isArchive } from '../../base/file-names.ts'
import { runSync } from '../../base/task.ts'
import { formatQuantity } from '../../base/wording.ts'
import { exceedsLimit, type Gap, mayAddObjects } from '../../cluster/gap.ts'
import { CONFIG_FILE } from '../../config/config.ts'
import { describeGapAt } from '../../workspace/snapshot/gap-places.ts'
import type { Terminal } from '../terminal/terminal.ts'
import type { OpenGroup } from './group.ts'

/**
 * Makes the command exit with 2 if a build has exceeded one of Whichrule's limits. Call it after the command's work: it renders
 * no chart, so a chart that the command did not need cannot fail it.
 */
export function failAtExceededLimits(
  groups: readonly Pick<OpenGroup, 'snapshot' | 'target'>[],
  terminal: Terminal,
): void {
  const sentences = groups.flatMap(({ snapshot, target }) => {
    const { built, charts } = runSync(snapshot.targets())
    return [...built, ...charts.map(({ path, gapsOverLimit }) => ({ path, gaps: [...gapsOverLimit.values()] }))]
      .filter(({ path }) => target === undefined || snapshot.nameOf(path) === target)
      .flatMap(({ path, gaps }) =>
        gaps
          .filter(gap => (exceedsLimit(gap) || needsSkippedArchive(gap, snapshot)) && mayAddObjects(gap))
          .map(gap => `${snapshot.nameOf(path)} is incomplete without ${describeGapAt(gap, snapshot)}.`),
      )
  })
  const [first, ...others] = new Set(sentences)
  if (first === undefined) return
  const more = others.length > 0 ? ` Limits also affect ${formatQuantity(others.length, 'more source')}.` : ''
  terminal.fail(`${first}${more} To go on without it, list its folder or file under "ignore" in ${CONFIG_FILE}.`)
}

/** A skipped archive is not reported when it is read, because only a release shows that it is a chart. */
const needsSkippedArchive = ({ cause }: Gap, { project }: OpenGroup['snapshot']): boolean =>
  cause.type === 'unsupported' &&
  (cause.paths ?? []).some(path => isArchive(path) && project().fileAt(path)?.unreadReason !== undefined)

const RULES_FOR_LIMITS: ReadonlySet<string> = new Set(['yaml/too-large', 'yaml/too-many-problems'])

/** Makes the command exit with 2 if an object was too large for a full check, or its template cannot be run. */
export function failAtPartlyCheckedObjects(problems: readonly Problem[], terminal: Terminal): void {
  const problem = problems.find(
    ({ rule, severity }) => RULES_FOR_LIMITS.has(rule) || (rule === 'helm/unknown-function' && severity === 'error'),
  )
  if (problem) terminal.fail(`${problem.uri}:${problem.range.start.line + 1}: ${problem.message}`)
}
