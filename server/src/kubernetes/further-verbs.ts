import { type FeatureGate, isGateEnabled } from './feature-gates.ts'
import type { Minor } from './version.ts'

/** A verb that kube-apiserver authorizes in addition to the one of the request. */
interface FurtherVerb {
  verb: string
  since: Minor
}

interface FurtherVerbRow extends FurtherVerb {
  /** The resources and the verb of the request. */
  resources: readonly string[]
  of: string
  gate: FeatureGate
}

const ROWS: readonly FurtherVerbRow[] = [
  // WebSocket connections are opened by GET (k8s.io/kubernetes pkg/registry/core/pod/rest/subresources.go).
  {
    resources: ['pods/exec', 'pods/attach', 'pods/portforward'],
    of: 'get',
    verb: 'create',
    since: 35,
    gate: 'AuthorizePodWebsocketUpgradeCreatePermission',
  },
]

/** Returns the additional verb that a request needs, if any: create for a get on "pods/exec" in 1.35 and later. */
export const findFurtherVerb = (
  verb: string,
  apiGroup: string,
  resource: string,
  version: Minor,
  gates: Readonly<Record<string, boolean>>,
): FurtherVerb | undefined =>
  ROWS.find(
    ({ resources, of: triggeringVerb, gate }) =>
      apiGroup === '' && triggeringVerb === verb && resources.includes(resource) && isGateEnabled(gate, version, gates),
  )
