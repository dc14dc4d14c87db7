import { formatPortRanges } from '../../analyzers/shared/port-ranges.ts'
import type { Reach, ReachRule, ReachSide, ReachVerdict } from '../../api/reach.ts'
import { formatTargetNames, titleOfTarget } from '../../api/target-names.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { cutList, NAMES_LIMIT, PHRASES_LIMIT, shortenList, truncate } from '../../base/wording.ts'

/** "every port", "no ports", "TCP 5432, UDP 53", "every UDP port", "depends", "at least TCP 443". */
export function formatAllowedPorts({
  allowed,
  ports,
  certain,
}: Pick<ReachVerdict, 'allowed' | 'ports' | 'certain'>): string {
  switch (allowed) {
    case 'all':
      return 'every port'
    case 'none':
      return 'no ports'
    case 'depends':
      return certain ? `at least ${formatPortRanges(certain)}` : 'depends'
    case 'some':
      return formatPortRanges(ports)
  }
}

/** "ingress rule 1 of db/from-shop" */
export const formatRuleOfPolicy = ({ direction, index }: Omit<ReachRule, 'policy'>, policyTitle: string): string =>
  `${direction} rule ${index + 1} of ${policyTitle}`

function formatReachRuleTitle({ rules, policies }: Reach, number: number): string {
  const rule = rules[number]
  return rule ? formatRuleOfPolicy(rule, policies[rule.policy]?.title ?? '') : ''
}

/** Numbers of the rules that allow any of the ports; the source's rules come first. */
export function numbersOfAllowingRules(
  { rules }: Pick<Reach, 'rules'>,
  { ports }: Pick<ReachVerdict, 'ports'>,
): number[] {
  const numbers = [...new Set(ports.flatMap(range => range.rules))].sort((a, b) => a - b)
  const isOf = (side: 'egress' | 'ingress') => numbers.filter(number => rules[number]?.direction === side)
  return [...isOf('egress'), ...isOf('ingress')]
}

/** A part of a sentence, and the rule or policy that it names. */
export interface ReasonPart {
  text: string
  rule?: number
  policy?: number
}

/** The reason for the verdict: "ingress rule 1 of db/from-shop", "not restricted", "denied at ingress by db/deny". */
export const formatVerdictReason = (reach: Reach, verdict: ReachVerdict): string =>
  verdictReasonParts(reach, verdict)
    .map(({ text }) => text)
    .join('')

/**
 * Explains a verdict as text parts that can link to rules and policies, and names the installations that deny it. If the
 * policies of `preferredSide` deny the connection, the other side is omitted.
 */
export function verdictReasonParts(
  reach: Reach,
  verdict: ReachVerdict,
  preferredSide?: 'egress' | 'ingress',
): ReasonPart[] {
  const parts = shownReasonParts(reach, verdict, preferredSide)
  return verdict.deniedElsewhere ? [...parts, { text: `; ${formatDenialsElsewhere(verdict)}` }] : parts
}

/** The name of an installation lists its targets, and can be very long. */
export const formatInstallations = (names: readonly string[]): string =>
  formatTargetNames(names.map(name => truncate(name, DISPLAY_LIMITS.reason)))

/** "denied in overlays/prod", "TCP 9090 may be denied in overlays/prod for 10.0.0.0/8". Empty if no installation denies it. */
export const formatDenialsElsewhere = memoizeByObject(({ deniedElsewhere = [] }: ReachVerdict): string => {
  const phrases = deniedElsewhere.map(({ installations, ports, addresses, isUncertain }) =>
    [
      ports && formatPortRanges(ports),
      isUncertain && 'may be',
      `denied in ${formatInstallations(installations)}`,
      addresses && `for ${addresses}`,
    ]
      .filter(Boolean)
      .join(' '),
  )
  return shortenList(phrases, { ...PHRASES_LIMIT, noun: 'difference' }).join('; ')
})

/** " in overlays/dev", for a statement that does not hold in other installations. */
export const formatInInstallation = ({ installation }: Pick<Reach, 'installation'>): string =>
  installation === undefined ? '' : ` in ${titleOfTarget(installation)}`

function shownReasonParts(
  reach: Reach,
  verdict: ReachVerdict,
  preferredSide: 'egress' | 'ingress' | undefined,
): ReasonPart[] {
  const { allowed, ports, egress, ingress } = verdict
  const unknownInputs = allowed === 'depends' ? listVerdictDependencies(verdict) : []
  if (unknownInputs.length === 0) return ruleReasonParts(reach, verdict, preferredSide)
  const unevaluatedSide = [egress, ingress].find(side => side.allowed === 'depends' && side.dependsOn)
  if (unevaluatedSide) return [{ text: `${unevaluatedSide.dependsOn}, which is not evaluated` }]
  // Names the unknown inputs, such as template values, and then explains what the policies allow without them.
  const verdictAsWritten: ReachVerdict = { ...verdict, allowed: allowedAsWritten(verdict) }
  const portsPrefix = ports.length === 0 ? '' : `${formatAllowedPorts(verdictAsWritten)}, `
  return [
    {
      text: `${unknownInputs.join(' and ')}; ${hasOtherKinds(reach) ? '' : 'NetworkPolicies '}as written: ${portsPrefix}`,
    },
    ...ruleReasonParts(reach, verdictAsWritten, preferredSide),
  ]
}

function allowedAsWritten({ ports, egress, ingress }: ReachVerdict): ReachVerdict['allowed'] {
  if (ports.length === 0) return 'none'
  return egress.allowed === 'all' && ingress.allowed === 'all' ? 'all' : 'some'
}

const hasOtherKinds = memoizeByObject(({ policies }: Reach) => policies.some(({ kind }) => kind))

/** Lists the unknown inputs that can change the verdict, apart from hostNetwork. */
export const listVerdictDependencies = ({ egress, ingress }: ReachVerdict): string[] => [
  ...new Set([egress, ingress].flatMap(side => side.dependsOn ?? [])),
]

/**
 * Names the rules that allow a connection, or the policies that deny it. The caller handles unknown inputs, so
 * "depends" can only be caused by hostNetwork here.
 */
function ruleReasonParts(
  reach: Reach,
  verdict: ReachVerdict,
  preferredSide: 'egress' | 'ingress' | undefined,
): ReasonPart[] {
  const { allowed, egress, ingress } = verdict
  if (allowed === 'depends') return [{ text: 'hostNetwork' }]
  if (allowed === 'none') return describeDeniedConnection(reach, verdict, preferredSide)
  if (egress.why === 'loopback' || ingress.why === 'loopback') return [{ text: 'a pod can always reach itself' }]
  const rules = numbersOfAllowingRules(reach, verdict).map(rule => ({ text: formatReachRuleTitle(reach, rule), rule }))
  if (rules.length > 0) return fewParts(rules)
  const denyingPolicyNames = namesOf(reach, [
    ...new Set([egress, ingress].flatMap(side => (side.allowed === 'some' ? side.policies : []))),
  ])
  if (denyingPolicyNames.length > 0) return [{ text: 'the others are denied by ' }, ...denyingPolicyNames]
  if (egress.why === 'node-local' || ingress.why === 'node-local') return [{ text: 'no rule is needed' }]
  return [{ text: [egress, ingress].some(({ why }) => why === 'policies') ? 'no rule denies it' : 'not restricted' }]
}

/**
 * Explains which policies deny a connection at egress and at ingress. If `preferredSide` denies it, only that side is
 * named.
 */
function describeDeniedConnection(
  reach: Reach,
  { egress, ingress }: ReachVerdict,
  preferredSide: 'egress' | 'ingress' | undefined,
): ReasonPart[] {
  const egressParts = deniedBy(reach, egress, 'at egress')
  const ingressParts = deniedBy(reach, ingress, 'at ingress')
  const denyingSides = [egressParts, ingressParts].filter(parts => parts.length > 0)
  const preferredParts = preferredSide ? { egress: egressParts, ingress: ingressParts }[preferredSide] : []
  const [first, second] = preferredParts.length > 0 ? [preferredParts] : denyingSides
  if (!first) return [{ text: 'egress and ingress allow different ports' }]
  return [{ text: 'denied ' }, ...first, ...(second ? [{ text: ', ' }, ...second] : [])]
}

const deniedBy = (reach: Reach, { allowed, policies }: ReachSide, when: string): ReasonPart[] =>
  allowed === 'none' ? [{ text: policies.length > 0 ? `${when} by ` : when }, ...namesOf(reach, policies)] : []

const namesOf = ({ policies }: Reach, numbers: readonly number[]): ReasonPart[] =>
  fewParts(numbers.map(policy => ({ text: policies[policy]?.title ?? '', policy })))

/** "a, b and 5 more" */
export function fewParts<Part>(parts: readonly Part[]): (Part | { text: string })[] {
  const { shown, more } = cutList(parts, NAMES_LIMIT)
  const listed = shown.flatMap<Part | { text: string }>((part, i) => (i === 0 ? [part] : [{ text: ', ' }, part]))
  return more === undefined ? listed : [...listed, { text: ` and ${more}` }]
}

/** Removes line breaks, which would end a Mermaid comment or a row of a Markdown table. */
export const oneLine = (text: string): string => text.replaceAll(/\s+/g, ' ')

/** What to do if a list is cut, in a terminal and in the editor. */
export const ASK_FOR_JSON = 'whichrule reach --format json has all of them'
export const ASK_FOR_FOCUS = 'focus on a workload, or use Select Target...'
