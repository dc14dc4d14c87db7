/** Compares the audit flags of two versions of one kube-apiserver. */

import type { AuditFlagChange } from '../../../api/diff.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import { mapVersions, otherVersion, VERSIONS, type Versions } from '../../../objects/changes.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { displayText, hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { OmissionDraft } from '../../contract/diff.ts'
import { describeLogLocation } from '../analysis/log-location.ts'
import { findServersUsingFile, listFlagFilePaths } from '../analysis/named-files.ts'
import { BACKENDS, STREAMS } from '../model/review.ts'
import { findDoubt } from './doubts.ts'
import { findFlagLosses } from './lossy-flags.ts'
import { listEnablingFlags, POLICY_FLAG, type ServerSetup } from './setup.ts'

/** An entry without its location, or a change that is not compared. */
export type FlagChange =
  | Pick<AuditFlagChange, 'flag' | 'effect' | 'logs' | 'danger' | 'dependsOn' | 'isDangerUnknown'>
  | { flag: string; omission: Omit<OmissionDraft, 'cause'> }

type Related = Versions<readonly KubernetesObject[]>

export function listFlagChanges(
  { before, after }: Versions<ServerSetup | undefined>,
  related: Related,
  version: Minor,
): FlagChange[] {
  if (before?.isLogging && !after?.isLogging) return [describeStop(before, after, related)]
  if (after?.isLogging && !before?.isLogging) return [describeStart(before)]
  if (!before) return []
  // Neither version logs by its own flags, but other files may have the rest.
  if (!before.isLogging && !before.isPartial) return []
  if (!after) return listEnablingFlags(before).map(describePartialLoss)
  const servers = { before, after }
  const ofBackends = Object.entries(BACKENDS).flatMap(([prefix, flag]) =>
    compareBackend(prefix, flag, servers, version),
  )
  return [...comparePolicyFile(servers, related), ...ofBackends]
}

function describeStop(before: ServerSetup, after: ServerSetup | undefined, related: Related): FlagChange {
  const flag = (after?.hasPolicy && before.backends[0]) || POLICY_FLAG
  const doubt = findDoubt(before, after, related)
  const effect = `Nothing is logged: kube-apiserver no longer has ${after?.hasPolicy ? 'a backend' : 'an audit policy'}.`
  const uncertainty = doubt !== undefined && { dependsOn: [doubt], isDangerUnknown: true as const }
  return { flag, effect, logs: 'less', danger: 'send any request without a trace in the audit log', ...uncertainty }
}

const describeStart = (before: ServerSetup | undefined): FlagChange => ({
  flag: POLICY_FLAG,
  effect: 'kube-apiserver now has an audit policy and a backend, so it logs requests.',
  logs: 'more',
  ...(before?.hasUnknownFlags && { dependsOn: ['the flags of kube-apiserver that could not be read'] }),
})

const describePartialLoss = (flag: string): FlagChange => ({
  flag,
  omission: {
    action: 'removes',
    subject: `--${flag} of kube-apiserver`,
    why: 'outside-files',
    about: 'whether its other audit flags are set elsewhere',
  },
})

const describeUnknownValue = (flag: string): FlagChange => ({
  flag,
  omission: {
    action: 'changes',
    subject: `--${flag} of kube-apiserver`,
    why: 'unknown-value',
    about: 'a template or a variable',
  },
})

/** The policies themselves are compared by their own analyzer, if the files have both. */
function comparePolicyFile(servers: Versions<ServerSetup>, related: Related): FlagChange[] {
  const { before, after } = servers
  if (!after.hasPolicy) return before.hasPolicy ? [describePartialLoss(POLICY_FLAG)] : []
  if (locateFile(before, POLICY_FLAG) === locateFile(after, POLICY_FLAG) || arePoliciesPaired(servers, related))
    return []
  const file = displayText(locateFile(after, POLICY_FLAG))
  const subject = `kube-apiserver's audit policy to ${file}`
  return [
    { flag: POLICY_FLAG, omission: { action: 'changes', subject, why: 'missing', about: 'the old or the new policy' } },
  ]
}

/** Returns the outermost known path of a flag's file, so that a new path in the container alone is not a change. */
const locateFile = ({ object, flags }: ServerSetup, flag: typeof POLICY_FLAG | 'audit-webhook-config-file'): string =>
  object.memo(listFlagFilePaths)[flag].at(-1) ?? flags.given.get(flag)?.text ?? ''

/** Checks whether each version has the policy that its server names, and lacks the other one, as after a rename. */
function arePoliciesPaired(servers: Versions<ServerSetup>, related: Related): boolean {
  const policies = mapVersions(version =>
    related[version].filter(({ apiVersion }) => apiVersion?.startsWith('audit.k8s.io/')),
  )
  return VERSIONS.every(version => {
    const isNamed = ({ uri }: KubernetesObject) =>
      findServersUsingFile(uri, POLICY_FLAG, [servers[version].object]).length > 0
    const isInBoth = ({ uri }: KubernetesObject) => policies[otherVersion(version)].some(policy => policy.uri === uri)
    return policies[version].some(policy => isNamed(policy) && !isInBoth(policy))
  })
}

function compareBackend(prefix: string, flag: string, servers: Versions<ServerSetup>, version: Minor): FlagChange[] {
  const { before, after } = mapVersions(side => describeDestination(servers[side], flag))
  const isLogging = servers.after.isLogging
  if (before === undefined && after !== undefined)
    return [{ flag, effect: `Events are now ${isLogging ? 'also ' : ''}${displayText(after)}.`, logs: 'more' }]
  if (before !== undefined && after === undefined) {
    if (!isLogging || servers.after.hasUnknownFlags) return [describePartialLoss(flag)]
    return [{ flag, effect: `Events are no longer ${displayText(before)}.`, logs: 'less' }]
  }
  if (after === undefined && !servers.after.isPartial) return []
  const losses = findFlagLosses(prefix, servers, version).map(
    ({ flag, effect }): FlagChange =>
      effect === undefined ? describeUnknownValue(flag) : { flag, effect, logs: 'less' },
  )
  if (before === after) return losses
  if (hasPlaceholder(`${before}${after}`)) return [describeUnknownValue(flag), ...losses]
  return [{ flag, effect: `Events are now ${after}. Before, they were ${before}.`, logs: 'elsewhere' }, ...losses]
}

/** "written to standard output"; undefined if the backend is not enabled. */
function describeDestination(setup: ServerSetup, flag: string): string | undefined {
  if (!setup.backends.includes(flag)) return undefined
  if (flag === 'audit-webhook-config-file') return `sent to the server in ${locateFile(setup, flag)}`
  const path = setup.flags.given.get(flag)?.text ?? ''
  return STREAMS.get(path) ?? `written to ${describeLogLocation(path, setup)}`
}
