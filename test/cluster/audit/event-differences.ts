import type { AuditOutcome } from '../../../server/src/index.ts'
import type { AuditEvent } from '../control-plane/audit-log.ts'
import type { Difference } from '../differences.ts'

const STAGES = ['RequestReceived', 'ResponseStarted', 'ResponseComplete', 'Panic']

const formatBody = (isLogged: boolean): string => (isLogged ? 'logged' : 'not logged')

/**
 * Compares each part of each event separately. A difference is then described identically under every policy, and a
 * known difference in a body cannot hide a wrong level.
 */
export function findEventDifferences(
  title: string,
  outcome: AuditOutcome,
  events: readonly AuditEvent[],
  namesBodies: boolean,
): Difference[] {
  const parts = STAGES.flatMap(stage => {
    const expected = outcome.events?.find(event => event.stage === stage)
    const written = events.filter(event => event.stage === stage)
    const level = {
      case: `${title}: ${stage}`,
      whichrule: expected ? outcome.level : 'no event',
      real: written.map(event => event.level).join(' and ') || 'no event',
    }
    const [event] = written
    if (!expected || !event || !namesBodies) return [level]
    const bodies = (['requestObject', 'responseObject'] as const).map(body => ({
      case: `${title}: ${body} in ${stage}`,
      whichrule: formatBody(expected[body]),
      real: formatBody(event[body] !== undefined),
    }))
    return [level, ...bodies, ...compareManagedFields(title, outcome, event)]
  })
  return parts.filter(({ whichrule, real }) => whichrule !== real)
}

/** Each pod has managed fields. Other objects can lack them under every policy. */
function compareManagedFields(title: string, outcome: AuditOutcome, { responseObject }: AuditEvent): Difference[] {
  const text = JSON.stringify(responseObject ?? {})
  if (!text.includes('"containers"')) return []
  const real = formatBody(text.includes('"managedFields"'))
  return [{ case: `${title}: managedFields`, whichrule: formatBody(!outcome.omitManagedFields), real }]
}
