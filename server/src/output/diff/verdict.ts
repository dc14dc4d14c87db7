/** Decides the exit status of `whichrule diff`. The report explains a failure from the same reasons. */
import type { ConnectionChange, Diff, DiffEntry, NotCompared } from '../../api/diff.ts'
import { listDiffEntries } from './plan.ts'

export type FailOn = 'opened' | 'danger'

export interface VerdictOptions {
  /** Without it, every change fails. */
  failOn: FailOn | undefined
  allowNotCompared: boolean
}

/**
 * A reason for a failing status. `causes` is never empty, and its items can be compared with the diff's entries by
 * identity.
 */
export type FailureReason =
  | { kind: FailOn | 'change'; causes: DiffEntry[] }
  | { kind: 'invalid' | 'not-compared'; causes: NotCompared[] }

export interface Verdict {
  status: 0 | 1 | 2
  reasons: FailureReason[]
}

/**
 * Returns the exit status of a diff with its reasons: 2 for invalid input, 1 for failing changes or for sources that
 * could not be compared, and otherwise 0.
 */
export function decideVerdict(diff: Diff, options: VerdictOptions): Verdict {
  const invalidInputs = diff.notCompared.filter(({ isError }) => isError)
  const level = options.failOn ?? 'change'
  const candidates: FailureReason[] = [
    { kind: 'invalid', causes: invalidInputs },
    { kind: level, causes: FAILING_ENTRIES[level](diff) },
    { kind: 'not-compared', causes: diff.notCompared.filter(item => !item.isError && failsUncompared(item, options)) },
  ]
  const reasons = candidates.filter(({ causes }) => causes.length > 0)
  if (invalidInputs.length > 0) return { status: 2, reasons }
  return { status: reasons.length > 0 ? 1 : 0, reasons }
}

const FAILING_ENTRIES: Record<FailOn | 'change', (diff: Diff) => DiffEntry[]> = {
  change: listDiffEntries,
  opened: ({ permissions, connections, audit, drivers }) => [
    ...permissions.filter(entry => isDangerous(entry) || entry.change === 'gained'),
    ...connections.filter(entry => isDangerous(entry) || opensConnection(entry)),
    ...audit.filter(entry => isDangerous(entry) || entry.logs !== 'more'),
    ...drivers.filter(isDangerous),
  ],
  danger: diff => listDiffEntries(diff).filter(entry => isDangerous(entry) && !entry.optInValues),
}

const isDangerous = ({ danger }: DiffEntry): boolean => danger !== undefined

const opensConnection = ({ after, workload }: ConnectionChange): boolean =>
  after.length > 0 || (workload?.change === 'added' && workload.isAllowedByRule)

const failsUncompared = ({ passesDanger }: NotCompared, { failOn, allowNotCompared }: VerdictOptions): boolean =>
  !allowNotCompared && !(failOn === 'danger' && passesDanger)
