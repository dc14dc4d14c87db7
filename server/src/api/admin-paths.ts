/** Groups the paths to cluster-admin, for the terminal and the editor. */

import { formatHolderAddress } from './answer-notes.ts'
import type { Explanation, TraceStep } from './explanation.ts'
import type { AdminStep, Holder, Holders } from './permissions.ts'
import type { Range } from './text.ts'

/** Subjects of one kind whose paths have the same steps. */
export interface PathGroup {
  holders: [Holder, ...Holder[]]
  /** "ServiceAccount mill/ash, mill/elm" */
  names: string
  steps: readonly AdminStep[]
}

export interface PathSection {
  title: string
  type: AdminStep['type']
  groups: PathGroup[]
}

function groupPaths(holders: readonly Holder[]): PathGroup[] {
  const groups = Map.groupBy(holders, ({ kind, onlyIn, steps = [] }) =>
    JSON.stringify([kind, onlyIn, { ...steps[0], subject: '' }, steps.slice(1)]),
  )
  return Array.from(groups.values(), members => ({
    holders: members,
    names: `${members[0].kind} ${members.map(formatHolderAddress).sort().join(', ')}`,
    steps: members[0].steps ?? [],
  }))
}

/** Returns the admins, the subjects with a certain path, and then one section for each kind of possible step. */
export function listPathSections({
  holders,
  possibleHolders = [],
}: Pick<Holders, 'holders' | 'possibleHolders'>): PathSection[] {
  const isAdmin = ({ steps }: Holder) => steps?.[0]?.type === 'admin'
  const possibilityOf = ({ steps }: Holder) => steps?.find(({ possibility }) => possibility)?.possibility
  const sections: PathSection[] = [
    { title: 'Is cluster-admin', type: 'admin', groups: groupPaths(holders.filter(isAdmin)) },
    { title: 'Can become it', type: 'certain', groups: groupPaths(holders.filter(holder => !isAdmin(holder))) },
    ...Array.from(new Set(possibleHolders.map(possibilityOf)), possibility => ({
      title: `May ${possibility}`,
      type: 'possible' as const,
      groups: groupPaths(possibleHolders.filter(holder => possibilityOf(holder) === possibility)),
    })),
  ]
  return sections.filter(({ groups }) => groups.length > 0)
}

/** The last step of a path only repeats that its account is in the list of admins. */
export const listShownSteps = ({ steps }: PathGroup): AdminStep[] => steps.filter(({ type }) => type !== 'admin')

/** "create on jobs: can run a pod as mill/mover" */
export const formatAdminStep = ({ subject, permission, effect }: AdminStep, index: number): string =>
  `${permission}: ${index === 0 ? '' : `${subject} `}${effect}`

/** The path of one subject, from its binding to cluster-admin. */
export interface AdminChain {
  subject: string
  isCertain: boolean
  links: { text: string; place?: { uri: string; range: Range } }[]
}

/** Returns undefined unless the answer has a path, or a possible one. */
export function readAdminChain({ adminSubject: subject, trace }: Explanation): AdminChain | undefined {
  if (subject === undefined) return undefined
  const path = trace.find(({ result, steps }) => result !== 'no-match' && steps)
  if (!path) return undefined
  const toLink = (text: string, { role, uri, range }: TraceStep) => ({
    text,
    ...((role === 'rule' || role === 'policy') && { place: { uri, range } }),
  })
  return {
    subject,
    isCertain: path.result === 'match',
    links: [toLink(path.label, path), ...(path.steps ?? []).map(step => toLink(`${step.label}: ${step.reason}`, step))],
  }
}
