/** What the flags in one object say about whether kube-apiserver logs. */

import { canDifferInStructure, type KubernetesObject } from '../../../objects/object.ts'
import { createReader } from '../../../objects/struct-reader.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { readServerContext } from '../analysis/named-files.ts'
import { BACKENDS, isServerFlagSet, type ServerContext } from '../model/review.ts'
import { variablesToPlaceholders } from '../model/variables.ts'

export const POLICY_FLAG = 'audit-policy-file'

export interface ServerSetup extends ServerContext {
  object: KubernetesObject
  /** The flags that enable a backend, unless it discards its events. */
  backends: readonly string[]
  hasPolicy: boolean
  /** It has a policy and a backend. */
  isLogging: boolean
  /** Other files can add flags, as with a patch of Cluster API or kind, or the config.yaml.d of k3s. */
  isPartial: boolean
  /** The object itself may set flags that were not read, for example in template code. */
  hasUnknownFlags: boolean
}

/** Returns undefined for an object that configures no kube-apiserver, such as a kubeconfig. */
export function readServerSetup(object: KubernetesObject | undefined): ServerSetup | undefined {
  const context = object?.memo(readServerContext)
  if (!object || !context) return undefined
  const backends = Object.values(BACKENDS).filter(
    name => isServerFlagSet(context, name) && context.flags.given.get(name)?.text !== '/dev/null',
  )
  const hasPolicy = isServerFlagSet(context, POLICY_FLAG)
  return {
    ...context,
    object,
    backends,
    hasPolicy,
    isLogging: hasPolicy && backends.length > 0,
    isPartial: context.server.incomplete || object.path.length > 0 || object.outerPath.includes('kubeadmConfigPatches'),
    hasUnknownFlags: hasUnknownFlags(object, context),
  }
}

function hasUnknownFlags(object: KubernetesObject, { server, flags }: ServerContext): boolean {
  if (flags.bad.length > 0 || server.misread.length > 0 || canDifferInStructure(object)) return true
  // The configuration of k3s has no kind. It is always incomplete, because other files can add to it.
  if (object.kind !== undefined) return server.incomplete
  const names = server.arguments.map(({ text }) => text.split('=')[0])
  return hasPlaceholder(variablesToPlaceholders(names.join(' '))) || hasRke2AuditDefaults(object)
}

/** With one of these keys, RKE2 sets audit flags itself. */
export const hasRke2AuditDefaults = ({ root, path }: KubernetesObject): boolean =>
  [POLICY_FLAG, 'profile'].some(key => createReader(root, path).given(key))

/** Lists the given flags that decide whether anything is logged. */
export const listEnablingFlags = (setup: ServerSetup | undefined): string[] =>
  setup ? [...(setup.hasPolicy ? [POLICY_FLAG] : []), ...setup.backends] : []
