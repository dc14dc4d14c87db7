/** Finds how a change of kube-apiserver's flags affects whether and where audit events are kept. */

import type { Minor } from '../../../kubernetes/version.ts'
import { mapVersions, type Suspect, VERSIONS, type Versions } from '../../../objects/changes.ts'
import type { Compared, DiffDraft } from '../../contract/diff.ts'
import type { Finding } from '../../contract/finding.ts'
import type { ServerContext } from '../model/review.ts'
import { type FlagChange, listFlagChanges } from './flag-changes.ts'
import { readServerSetup, type ServerSetup } from './setup.ts'
import { diffWebhookAddress } from './webhook-address.ts'

type FindStartErrors = (context: ServerContext, version: Minor) => Finding[]

/** Compares two versions of one object. Either can be missing. The start errors come from the rules, a layer above. */
export function diffAuditFlags(compared: Compared, findStartErrors: FindStartErrors): DiffDraft {
  const servers = mapVersions(version => readServerSetup(compared[version].objects[0]))
  const ofAddress = diffWebhookAddress(compared)
  if (!servers.before && !servers.after) return ofAddress
  const related = mapVersions(version => compared.listRelatedObjects?.(version) ?? [])
  const { version } = compared.after.context
  const changes = listFlagChanges(servers, related, version)
  // A server that does not start lets no one act without a trace, so a typo in a flag is not a danger.
  const isRejected = servers.before?.isLogging && hasNewStartError(servers, server => findStartErrors(server, version))
  const shown = isRejected ? [NOT_STARTING, ...(servers.after?.flags.bad.length ? [] : changes)] : changes
  const findCauses = (flag: string) => compared.changes.causes(listSuspects(servers, flag))
  return {
    auditFlags: [
      ...shown.flatMap(change => ('effect' in change ? { ...change, causes: findCauses(change.flag) } : [])),
      ...(ofAddress.auditFlags ?? []),
    ],
    notCompared: [
      ...shown.flatMap(change =>
        'omission' in change ? { ...change.omission, cause: findCauses(change.flag)[0] } : [],
      ),
      ...(ofAddress.notCompared ?? []),
    ],
  }
}

const NOT_STARTING: FlagChange = {
  flag: '',
  omission: {
    subject: 'the flags of kube-apiserver',
    why: 'rejected',
    about: 'kube-apiserver',
    message: 'it no longer starts',
  },
}

/** Counts the errors of each rule, because the message of an old error changes with a path. */
function hasNewStartError(
  servers: Versions<ServerSetup | undefined>,
  findErrors: (server: ServerContext) => Finding[],
): boolean {
  const { before, after } = mapVersions(version => (servers[version] ? findErrors(servers[version]) : []))
  const count = (errors: readonly Finding[], id: string) => errors.filter(({ rule }) => rule === id).length
  return after.some(({ rule }) => count(after, rule) > count(before, rule))
}

/** The flag in the new version, then in the old one, and then the whole object, as for a changed mount. */
function listSuspects(servers: Versions<ServerSetup | undefined>, flag: string): [Suspect, ...Suspect[]] {
  const listPlaces = (pathIn: (setup: ServerSetup) => Suspect['path'] | undefined) =>
    VERSIONS.toReversed().flatMap(version => {
      const setup = servers[version]
      const path = setup && pathIn(setup)
      return setup && path ? { version, object: setup.object, path } : []
    })
  const suspects = [
    ...listPlaces(({ flags }) => flags.given.get(flag)?.path),
    ...listPlaces(({ object }) => object.path),
  ]
  return suspects as [Suspect, ...Suspect[]]
}
