/**
 * Declares which objects and gaps (sources that could not be read) can affect an analyzer's answers. Each analyzer
 * defines this in its own `reads.ts`.
 */

import type { ConnectionOutcome } from '../../api/explanation.ts'
import type { PodsEnd, Request } from '../../api/request.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { Gap } from '../../cluster/gap.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { findGivenNamespaceLabels, nameOfEnd, podLabelsOfEnd } from '../../request/line/connection.ts'

export interface Reads {
  /** The kinds whose objects can matter to each answer. */
  kinds: readonly string[]
  /** Whether an object of another kind matters if the question names it. */
  isReadIfNamed(object: KubernetesObject): boolean
  /** Given the gaps that may contain one of `kinds`, returns the gaps that can change the answer. */
  findDecidingGaps(gaps: readonly Gap[], question: GapQuestion): readonly Gap[]
}

/**
 * A query, with facts from the known objects, for deciding which gaps matter. The namespace "" stands for any
 * namespace.
 */
export interface GapQuestion {
  /** Absent for a list. */
  request?: Request | undefined
  participants: readonly Participant[]
  /** The answer without the gaps. */
  connection?: ConnectionOutcome | undefined
  /** The namespaces in which a participant can be. */
  namespacesOf(participant: Participant): readonly string[]
  /** The namespaces of all known workloads. */
  listPodNamespaces(): readonly string[]
}

/**
 * What a question names: a service account, a user or group, the pods of a workload or Service or with some labels, or the
 * namespace of a request.
 */
export interface Participant {
  type: 'account' | 'user' | 'group' | 'pods' | 'namespace'
  namespace?: string | undefined
  name?: string | undefined
  labels?: Readonly<Record<string, string>> | undefined
  /** Set if the request gives the namespace by its labels. */
  namespaceLabels?: Record<string, string> | undefined
  /** True if `namespace` stands for one that no file has. No files are applied to it. */
  hasUnnamedNamespace?: boolean | undefined
  /** For a list of who has access: the request is in no namespace, rather than in any. */
  isClusterWide?: boolean
}

export const toPodsParticipant = (end: PodsEnd): Participant => ({
  type: 'pods',
  namespace: end.namespace,
  name: nameOfEnd(end),
  labels: podLabelsOfEnd(end),
  namespaceLabels: findGivenNamespaceLabels(end),
  hasUnnamedNamespace: end.hasUnnamedNamespace,
})

/** Whether it is more than a namespace. */
export const isNamedParticipant = ({ name, labels = {} }: Participant): boolean =>
  name !== undefined || Object.keys(labels).length > 0

export const readLabelKeys = memoizeByObject(({ root, path }: KubernetesObject): string[] => [
  ...(createReader(root, path).struct('metadata')?.textMap('labels').keys() ?? []),
])
