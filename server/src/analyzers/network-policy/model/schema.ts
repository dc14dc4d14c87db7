import { labelSelectorSchema } from '../../../objects/label-selector-schema.ts'
import { objectMeta } from '../../../objects/object-meta-schema.ts'
import {
  enumSchema,
  int32Schema,
  integerSchema,
  intOrStringSchema,
  listSchema,
  setByServer,
  sinceVersion,
  structSchema,
  textListSchema,
  textSchema,
  timeSchema,
  untilVersion,
  withFeatureGate,
} from '../../../objects/schema-terms.ts'
import { POLICY_TYPE_WORDS, PROTOCOL_WORDS } from './words.ts'

const ipBlock = structSchema(
  'A range of IP addresses, meant for peers outside the cluster. Cannot be combined with selectors. Pod addresses change, and some network plugins never match pods or nodes by address. Cilium controls this with its option policyCIDRMatchMode. A load balancer or Service may also rewrite the source address before the policy is applied.',
  {
    cidr: textSchema('Address and prefix length: "192.0.2.0/24", "2001:db8::/32".'),
    except: textListSchema(
      'Ranges inside cidr to exclude. They are not blocked: another rule or policy can still allow them.',
      'A range inside cidr, with a longer prefix.',
    ),
  },
)

const PEER =
  "A podSelector alone selects pods in the policy's namespace. A namespaceSelector alone selects all pods in the matching namespaces. If one peer has both selectors, a pod must match both (AND). If they are separate peers, a pod has to match only one (OR)."

export const peer = structSchema(PEER, {
  podSelector: labelSelectorSchema(
    "Selects pods by label, in the policy's namespace or in those that namespaceSelector selects. {} selects all pods.",
  ),
  namespaceSelector: labelSelectorSchema(
    'Selects namespaces by label. {} selects all namespaces. The label kubernetes.io/metadata.name contains the name of the namespace.',
  ),
  ipBlock,
})

export const port = structSchema('Ports of one protocol on the destination pod, not on its Service.', {
  port: intOrStringSchema('A number, or the name of a container port. Default: all ports of the protocol.'),
  protocol: enumSchema('Default: TCP.', PROTOCOL_WORDS),
  endPort: sinceVersion(
    '1.21',
    withFeatureGate(
      'NetworkPolicyEndPort',
      int32Schema(
        'Last port of the range that starts at "port", which must be a number. Not every network plugin supports it.',
      ),
    ),
  ),
})

const PORTS =
  'The allowed destination ports. Traffic has to match only one item. A missing or empty list allows all ports and protocols.'

const ingress = structSchema('Allows traffic from any of the peers to any of the ports. {} allows everything.', {
  from: listSchema(
    'The allowed sources. A missing or empty list allows traffic from everywhere, inside and outside the cluster. Traffic has to match only one of the peers.',
    peer,
  ),
  ports: listSchema(PORTS, port),
})

const egress = structSchema('Allows traffic to any of the peers on any of the ports. {} allows everything.', {
  to: listSchema(
    'The allowed destinations. A missing or empty list allows traffic to everywhere, inside and outside the cluster. Traffic has to match only one of the peers.',
    peer,
  ),
  ports: listSchema(PORTS, port),
})

const spec = structSchema('The selected pods, and the traffic allowed to and from them.', {
  podSelector: labelSelectorSchema(
    'The pods in this namespace that the policy applies to. An empty or missing selector selects all pods.',
  ),
  policyTypes: listSchema(
    'Directions in which the selected pods are isolated. Default: Ingress, plus Egress if there are egress rules.',
    enumSchema('A direction.', POLICY_TYPE_WORDS),
  ),
  ingress: listSchema(
    'Traffic allowed to the selected pods. A connection is allowed if any rule of any policy for the pod allows it. Replies on an allowed connection need no rule.',
    ingress,
  ),
  egress: listSchema(
    'Traffic allowed from the selected pods. A connection is allowed if any rule of any policy for the pod allows it. Replies on an allowed connection need no rule.',
    egress,
  ),
})

const condition = structSchema('A condition of the policy.', {
  lastTransitionTime: timeSchema('Time of the last change.'),
  message: textSchema('Human-readable reason.'),
  observedGeneration: integerSchema('The generation of the policy that this condition describes.'),
  reason: textSchema('Reason as one word.'),
  status: textSchema('True, False or Unknown.'),
  type: textSchema('Condition type.'),
})

const status = structSchema('Set by the network plugin. Alpha; removed in Kubernetes 1.28.', {
  conditions: listSchema('The conditions of the policy.', condition),
})

/** k8s.io/api/networking/v1/types.go */
export const networkPolicySchema = structSchema(
  'Controls which traffic pods accept and send. If no policy selects a pod for a direction, all its traffic in that direction is allowed. Otherwise, traffic must match a rule. There are no deny rules. Whether a changed policy affects existing connections depends on the network plugin.',
  {
    apiVersion: textSchema('networking.k8s.io/v1'),
    kind: textSchema('NetworkPolicy'),
    metadata: objectMeta,
    spec,
    status: untilVersion('1.28', setByServer(status)),
  },
)
