/** Finds what else in a change can explain that a kube-apiserver's audit flags are gone. The danger is then not certain. */

import { folderOfPath, withoutDropIn } from '../../../base/file-names.ts'
import type { Versions } from '../../../objects/changes.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { createReader } from '../../../objects/struct-reader.ts'
import { nodeToValue } from '../../../yaml/value.ts'
import { hasRke2AuditDefaults, listEnablingFlags, POLICY_FLAG, readServerSetup, type ServerSetup } from './setup.ts'

type Objects = readonly KubernetesObject[]

/** Returns the unknown that decides whether the server has stopped logging, or undefined if that is certain. */
export function findDoubt(
  before: ServerSetup,
  after: ServerSetup | undefined,
  related: Versions<Objects>,
): string | undefined {
  if (after?.hasUnknownFlags) return 'the flags of kube-apiserver that could not be read'
  const isReplacedInPlace = after ? isSameCluster(before.object, after.object) : hasRemainingHost(before, related.after)
  if (!isReplacedInPlace) return 'whether that cluster still exists, and which file configures it now'
  if (before.isPartial && hasMovedFlags(before, after, related)) return 'the audit flags that another file gains'
  if (before.isPartial && hasFlagsInDropIns(before, after, related.after))
    return 'the audit flags of the files that are merged with this one'
  return undefined
}

/** Servers have no name of their own, so a removed server can be paired with an added server of another cluster. */
const isSameCluster = (a: KubernetesObject, b: KubernetesObject): boolean =>
  folderOfPath(a.uri) === folderOfPath(b.uri) && identifyDocument(a) === identifyDocument(b)

function identifyDocument({ outer }: KubernetesObject): string {
  const root = createReader(outer.root, [])
  return JSON.stringify([root.text('kind'), root.struct('metadata')?.text('name'), root.text('clusterName')])
}

/** The kinds of kops, kind and Cluster API. */
const CLUSTER_KINDS = /^(?:Cluster|KubeadmControlPlane(?:Template)?)$/

/** An installer's configuration that loses its last flag no longer counts as a server, but its cluster still has one. */
function hasRemainingHost({ object }: ServerSetup, candidates: Objects): boolean {
  const isHost = (candidate: KubernetesObject) =>
    candidate.kind === undefined ? !hasRke2AuditDefaults(candidate) : CLUSTER_KINDS.test(candidate.kind)
  return candidates.some(
    candidate =>
      candidate.uri === object.uri &&
      identifyDocument(candidate) === identifyDocument(object) &&
      isHost(candidate) &&
      !maySetPolicyFlag(candidate),
  )
}

/** The flag can be in a form that no reader knows, such as a JSON patch of kind. */
const maySetPolicyFlag = ({ document, root }: KubernetesObject): boolean =>
  document.template || document.problems.length > 0 || JSON.stringify(nodeToValue(root)).includes(POLICY_FLAG)

/** Checks whether each flag that the server loses is new in another file that can add to it. */
function hasMovedFlags(before: ServerSetup, after: ServerSetup | undefined, related: Versions<Objects>): boolean {
  const listFlags = (objects: Objects) =>
    objects.flatMap(object => {
      const setup = readServerSetup(object)
      const canAdd = setup?.isPartial && object !== before.object && object !== after?.object
      return canAdd ? listEnablingFlags(setup).map(flag => ({ flag, uri: object.uri })) : []
    })
  const oldFlags = listFlags(related.before)
  const gained = listFlags(related.after).filter(
    ({ flag, uri }) => !oldFlags.some(old => old.flag === flag && old.uri === uri),
  )
  return canLog([...listEnablingFlags(after), ...gained.map(({ flag }) => flag)])
}

/** Checks whether a drop-in of the file, or the base of a drop-in, has the flags that the server loses. */
function hasFlagsInDropIns({ object }: ServerSetup, after: ServerSetup | undefined, candidates: Objects): boolean {
  const merged = candidates.filter(({ uri }) => uri !== object.uri && withoutDropIn(uri) === withoutDropIn(object.uri))
  return canLog([after, ...merged.map(readServerSetup)].flatMap(listEnablingFlags))
}

const canLog = (flags: readonly string[]): boolean =>
  flags.includes(POLICY_FLAG) && flags.some(flag => flag !== POLICY_FLAG)
