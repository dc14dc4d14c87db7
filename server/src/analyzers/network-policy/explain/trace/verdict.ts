import { capital, listAnd } from '../../../../base/wording.ts'
import type { ManifestCluster } from '../../../../cluster/cluster.ts'
import { conditionsInWords } from '../../../truth.ts'
import { type UnknownName, withUnknownNames } from '../../../unknown-names.ts'
import { assumptionsOfSide } from '../assumptions.ts'
import type { EvaluatedConnection } from '../outcome.ts'
import type { SideResult } from '../results.ts'
import type { ResolvedConnection } from '../side-result.ts'
import { failureOf } from './rule-step.ts'
import { allowingRules, assumptionInWords, denialInWords, sideInWords } from './side-words.ts'

/**
 * "Denied at ingress by db/from-shop (rule 1: matches the peer, but allows TCP 5433, not TCP 5432)". With the condition
 * under which this is the answer: "Denied if these files are applied to db: at ingress by db/from-shop …".
 */
export function verdictOf(
  { asking, egress, ingress, ports }: EvaluatedConnection,
  unknown: readonly UnknownName[],
  cluster: ManifestCluster,
  condition?: string,
): string {
  const sides = [egress, ingress]
  const assumed = sides.flatMap(side => assumptionsOfSide(side, cluster).map(one => assumptionInWords(one, side)))
  const isCertain = sides.every(({ verdict }) => verdict !== 'depends')
  const notes = [...new Set(assumed)].map(capital)
  const answer = answerInWords(sides, asking, condition, ports ? ` on ${ports.words}` : '')
  const irrelevance = `; ${unknown.length > 1 ? 'their' : 'its'} labels do not matter`
  const verdict = [answer, ...(ports?.notes ?? []), ...notes].join('. ')
  return withUnknownNames(verdict, unknown, isCertain ? irrelevance : undefined)
}

function answerInWords(
  sides: readonly SideResult[],
  asking: ResolvedConnection,
  condition: string | undefined,
  on: string,
): string {
  const denied = sides.filter(({ verdict }) => verdict === 'denied')
  const open = denied.length > 0 ? [] : sides.filter(({ verdict }) => verdict === 'depends')
  const unread = open.find(({ why }) => why !== 'policies')
  if (unread)
    return `Depends on ${unread.why === 'other-engine' ? '' : 'the network plugin: '}${sideInWords(unread)}${on}`
  const denying = open.find(({ likely }) => likely === 'denied')
  const inner = (denying ? [denying] : open).flatMap(({ conditions }) => conditions)
  const conditions = [...(condition ? [condition] : []), ...(inner.length > 0 ? [conditionsInWords(inner)] : [])]
  const when = conditions.length > 0 ? ` if ${listAnd(conditions)}:` : ''
  const rejecting = denying ? [denying] : denied
  if (rejecting.length > 0)
    return `Denied${on}${when} ${rejecting.map(side => deniedInWords(side, asking)).join(', and ')}`
  return `Allowed${on}${when}${allowedInWords(open.length > 0 ? open : sides, when)}`
}

function allowedInWords(sides: readonly SideResult[], when: string): string {
  const rules = sides.filter(({ why }) => why === 'policies')
  const by = rules.map(side => `${allowingRules(side)}${rules.length > 1 ? ` (${side.side})` : ''}`).join(' and ')
  const open = sides
    .filter(({ why }) => why === 'unselected')
    .map(({ side, subject }) => `${subject.title} for ${side}`)
  const others = sides
    .filter(({ why }) => why !== 'policies' && why !== 'unselected')
    .flatMap(side => sideInWords(side) ?? [])
  const reasons = [...new Set(others), ...(open.length > 0 ? [`no policy isolates ${open.join(' or ')}`] : [])].join(
    ', ',
  )
  if (by !== '') return ` by ${by}${reasons === '' ? '' : `; ${reasons}`}`
  return `${when === '' ? ':' : ''} ${reasons || 'policies apply only to pods, and both ends are addresses'}`
}

function deniedInWords(side: SideResult, asking: ResolvedConnection): string {
  const where = side.side === 'egress' ? 'at egress' : 'at ingress'
  return `${where} ${denialInWords(side)}${nearMiss(side, asking)}`
}

/** The first rule that almost allows the connection; a rule whose peers match comes first. */
function nearMiss(side: SideResult, asking: ResolvedConnection): string {
  const policies = side.by ? [side.by] : side.policies
  const rules = policies.flatMap(({ indexed, rules }) => rules.map(evaluation => ({ indexed, evaluation })))
  const failures = rules.map(one => ({ ...one, ...failureOf(one.evaluation, side, asking) })).filter(({ near }) => near)
  const found = failures.find(({ evaluation }) => evaluation.peerMatches === true) ?? failures[0]
  if (!found) return ''
  const of = policies.length > 1 ? ` of ${found.indexed.title}` : ''
  return ` (rule ${found.evaluation.rule.index + 1}${of}: ${found.reason})`
}
