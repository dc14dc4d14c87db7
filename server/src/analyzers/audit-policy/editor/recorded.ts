import type { AuditStage } from '../../../api/explanation.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { joinShortList } from '../../shared/quoting.ts'
import { computeLongRunningShare } from '../analysis/stages/long-running-share.ts'
import { isUrlRule } from '../evaluate/conditions.ts'
import { levelOfAuditRule } from '../evaluate/evaluate.ts'
import { STAGES } from '../model/levels.ts'
import type { AuditPolicy, AuditRule } from '../model/model.ts'

/** The events and bodies that are logged for the requests of a rule. "" if a template fills in the level. */
export function formatRuleLogging(policy: AuditPolicy, rule: AuditRule): string {
  const level = levelOfAuditRule(rule)
  if (level === undefined)
    return hasPlaceholder(rule.level) ? '' : `kube-apiserver rejects ${formatRejectedLevel(rule)}.`
  if (level === 'None') return 'Nothing is logged for these requests.'
  const omitted = [...policy.omitStages, ...rule.omitStages]
  if (omitted.some(hasPlaceholder)) return 'The logged stages depend on template values.'
  const stages = STAGES.filter(stage => stage !== 'Panic' && !omitted.includes(stage))
  const bodies = stages.includes('ResponseComplete') ? ` ${formatBodies(policy, rule)}.` : ''
  return `${formatEvents(stages, rule)}.${bodies}`
}

const formatRejectedLevel = ({ level }: AuditRule): string =>
  level === '' ? 'a rule without a level' : `the policy, because "${level}" is not a level`

/** Describes the events that the rule logs per request. Only long-running requests have the stage ResponseStarted. */
function formatEvents(stages: readonly AuditStage[], rule: AuditRule): string {
  const share = computeLongRunningShare(rule)
  const ordinary = stages.filter(stage => stage !== 'ResponseStarted')
  if (share === 'none' || (share === 'some' && ordinary.length === stages.length)) return formatEventCount(ordinary)
  if (share === 'all') return `${formatEventCount(stages)} (long-running requests)`
  return `${formatEventCount(ordinary)}; for ${formatLongRunning(rule)} ${ordinary.length > 0 ? 'also' : 'only'} ResponseStarted`
}

function formatLongRunning(rule: AuditRule): string {
  if (isUrlRule(rule)) return 'profiles'
  const streams = computeLongRunningShare({ ...rule, verbs: ['get'] }) !== 'none'
  if (rule.verbs.length > 0 && !rule.verbs.includes('watch')) return 'streams'
  return streams ? 'watches and streams' : 'watches'
}

function formatEventCount(stages: readonly AuditStage[]): string {
  if (stages.length === 0) return 'Logs no events, because their stages are omitted'
  return `Logs ${stages.length === 1 ? '1 event' : `${stages.length} events`} per request: ${joinShortList(stages, 'and')}`
}

function formatBodies(policy: AuditPolicy, rule: AuditRule): string {
  const level = levelOfAuditRule(rule)
  if (level === 'Metadata') return 'Bodies are not logged'
  if (isUrlRule(rule) && level === 'Request') return 'Non-resource requests have no request body'
  if (isUrlRule(rule)) return 'Only discovery (/api, /apis) and failed requests are logged with a response body'
  if (computeLongRunningShare(rule) === 'all') return 'Streams are logged without bodies'
  const bodies = level === 'Request' ? 'The request body is logged' : 'The request and response bodies are logged'
  return (rule.omitManagedFields ?? policy.omitManagedFields ?? false) ? `${bodies}, without managed fields` : bodies
}
