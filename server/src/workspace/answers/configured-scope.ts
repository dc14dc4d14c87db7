/** Says that an answer is only about the configured targets, where that could surprise. */

import type { Participant } from '../../analyzers/contract/reads.ts'
import { formatShortList, unquoted } from '../../analyzers/shared/quoting.ts'
import { formatConfiguredTargets } from '../../api/answer-notes.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import type { AnswerProvenance } from '../../api/target.ts'
import { quoteForShell } from '../../base/shell.ts'
import type { Task } from '../../base/task.ts'
import { listAskedTargetNames } from '../snapshot/query-snapshot.ts'
import { selectTargets } from '../target-selection/clusters.ts'
import { findMatches } from '../target-selection/participants.ts'
import { mayHaveParticipant } from '../target-selection/query.ts'
import { canBeNamedAfterRelease } from '../target-selection/releases.ts'
import type { Target } from '../targets/target.ts'
import type { QueryContext } from './context.ts'

/** A list names the configured targets. Any answer names the other targets that have an account or pod which these lack. */
export function* describeConfiguredScope<T>(
  context: QueryContext<T>,
): Task<Pick<AnswerProvenance, 'notes' | 'configuredTargets'>> {
  const { snapshot, query, selection, options } = context
  const configuredTargets = listAskedTargetNames(snapshot)
  if (configuredTargets.length === 0 || options.target !== undefined) return { notes: [] }
  const askedTargets = selection.clusters.flatMap(({ targets }) => targets)
  const isProvided = (participant: Participant) =>
    askedTargets.some(target => hasName(target, participant) || mayHaveParticipant(target, participant))
  const missing = query.participants.filter(
    participant => participant.name !== undefined && canBeNamedAfterRelease(participant) && !isProvided(participant),
  )
  const otherTargets = missing.length > 0 ? yield* findOtherTargets(context, missing) : []
  if (otherTargets.length > 0) return { configuredTargets, notes: [formatOtherTargets(otherTargets, missing, options)] }
  const listNote = `This list is about ${formatConfiguredTargets(configuredTargets)}. For another target, ${options.isForEditor ? SELECT_TARGET : 'add --target'}`
  return { configuredTargets, notes: query.type === 'list' ? [listNote] : [] }
}

const SELECT_TARGET = 'select it in the status bar'

function formatOtherTargets(
  targets: readonly string[],
  missing: readonly Participant[],
  { isForEditor }: ExplainOptions,
): string {
  const names = missing.map(({ name }) => name).join(' or ')
  const [verb, pronoun] = targets.length > 1 ? ['do', 'one of them'] : ['does', 'it']
  const action = isForEditor ? SELECT_TARGET : `add --target ${quoteForShell(targets[0] ?? '')}`
  const advice = `To ask about ${pronoun}, ${action}`
  return `No configured target has ${names}, but ${formatShortList(targets, unquoted)} ${verb}. ${advice}`
}

const hasName = (target: Target, participant: Participant): boolean => findMatches(participant, target).length > 0

/** Only this search builds the discovered targets for a query. */
function* findOtherTargets<T>(
  { snapshot, options, query: { analyzer } }: QueryContext<T>,
  participants: readonly Participant[],
): Task<string[]> {
  const { clusters } = yield* selectTargets(
    snapshot.withDefinitions(undefined),
    { analyzer: analyzer.id, participants },
    options,
  )
  const targets = clusters
    .flatMap(cluster => cluster.targets)
    .filter(target => participants.some(participant => hasName(target, participant)))
  return [...new Set(targets.map(({ path }) => snapshot.nameOf(path)))]
}
