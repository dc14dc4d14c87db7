import { escapeMarkdown, inlineCode } from '../../../base/markdown.ts'
import { parseServiceAccountUser } from '../../../kubernetes/identities.ts'
import {
  findWellKnownGroup,
  findWellKnownUser,
  type WellKnownName,
  wellKnownGroups,
  wellKnownServiceAccounts,
  wellKnownUsers,
} from '../../../kubernetes/well-known.ts'
import type { ValueSuggestion } from '../../contract/editing.ts'

const NODE = 'system:node:'
const BOOTSTRAP = 'system:bootstrap:'
const ACCOUNTS = 'system:serviceaccounts:'

/** Describes a user that Kubernetes defines; undefined for any other user. */
export function formatWellKnownUser(name: string): string | undefined {
  const known = findWellKnownUser(name)
  if (known) return wellKnown(known)
  const account = parseServiceAccountUser(name)
  if (account) {
    return `Service account ${inlineCode(account.name)} in namespace ${inlineCode(account.namespace)}. Groups: ${inlineCode('system:serviceaccounts')}, ${inlineCode(ACCOUNTS + account.namespace)} and ${inlineCode('system:authenticated')}.`
  }
  if (isNamed(name, NODE))
    return `The kubelet of node ${inlineCode(name.slice(NODE.length))}, in group ${inlineCode('system:nodes')}.`
  return isNamed(name, BOOTSTRAP) ? `A bootstrap token, in group ${inlineCode('system:bootstrappers')}.` : undefined
}

/** Describes the members of a group that Kubernetes defines. */
export function formatGroupMembers(name: string): string | undefined {
  const known = findWellKnownGroup(name)
  if (known) return wellKnown(known)
  return isNamed(name, ACCOUNTS)
    ? `All service accounts in namespace ${inlineCode(name.slice(ACCOUNTS.length))}.`
    : undefined
}

const isNamed = (name: string, prefix: string): boolean =>
  name.startsWith(prefix) && name.length > prefix.length && !name.includes('*')

function wellKnown({ what, since, removed, vendor }: WellKnownName): string {
  const times = [since && `Since Kubernetes ${since}.`, removed && `Removed in Kubernetes ${removed}.`]
  const from = vendor === undefined ? [] : [`Used by ${escapeMarkdown(vendor)}.`]
  return [`${escapeMarkdown(what)}.`, ...times.filter(Boolean), ...from].join(' ')
}

/** The users of Kubernetes and its controllers, then those of cloud providers and distributions. */
export const userSuggestions = (): ValueSuggestion[] => suggestions([...wellKnownUsers, ...wellKnownServiceAccounts])

/** The groups of Kubernetes, then the groups of cloud providers and distributions. */
export const userGroupSuggestions = (): ValueSuggestion[] => suggestions(wellKnownGroups)

function suggestions(list: readonly WellKnownName[]): ValueSuggestion[] {
  const whole = list.filter(({ name, removed }) => !name.includes('<') && removed === undefined)
  const [supported, others] = [true, false].map(isSupported =>
    whole.filter(({ vendor }) => (vendor === undefined) === isSupported),
  )
  return [...(supported ?? []), ...(others ?? [])].map(known => ({
    value: known.name,
    documentation: () => wellKnown(known),
  }))
}
