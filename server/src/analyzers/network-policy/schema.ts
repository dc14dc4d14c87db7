import { labelSelector } from '../../objects/label-selector-schema.ts'
import { objectMeta } from '../../objects/object-meta-schema.ts'
import {
  byServer,
  enumeration,
  gated,
  int32,
  integer,
  intOrString,
  list,
  since,
  struct,
  text,
  texts,
  time,
  until,
} from '../../objects/schema-terms.ts'
import { POLICY_TYPE_WORDS, PROTOCOL_WORDS } from './words.ts'

const ipBlock = struct(
  'A range of IP addresses, meant for peers outside the cluster. Cannot be combined with selectors. Pod addresses change, and some network plugins never match pods or nodes by address (Cilium: policyCIDRMatchMode).',
  {
    cidr: text('Address and prefix length: "192.0.2.0/24", "2001:db8::/32".'),
    except: texts(
      'Ranges inside cidr to exclude. They are not blocked: another rule or policy can still allow them.',
      'A range inside cidr, with a longer prefix.',
    ),
  },
)

const PEER =
  "podSelector only: pods in the policy's namespace. namespaceSelector only: all pods in those namespaces. Both in one peer: those pods in those namespaces (AND). Separate peers: either one (OR)."

export const peer = struct(PEER, {
  podSelector: labelSelector(
    "Selects pods by label, in the policy's namespace or in those that namespaceSelector selects. {} selects all pods.",
  ),
  namespaceSelector: labelSelector(
    'Selects namespaces by label. {} selects all namespaces. The label kubernetes.io/metadata.name contains the name.',
  ),
  ipBlock,
})

export const port = struct('Ports of one protocol on the destination pod, not on its Service.', {
  port: intOrString('A number, or the name of a container port. Default: all ports of the protocol.'),
  protocol: enumeration('Default: TCP.', PROTOCOL_WORDS),
  endPort: since(
    '1.21',
    gated(
      'NetworkPolicyEndPort',
      int32(
        'Last port of the range that starts at "port", which must be a number. Not every network plugin supports it.',
      ),
    ),
  ),
})

const PORTS = 'Missing or empty: all ports and protocols. Any match is enough.'

const ingress = struct('Allows traffic from any of the peers to any of the ports. {} allows everything.', {
  from: list('Missing or empty: from everywhere, inside and outside the cluster. Any matching peer is enough.', peer),
  ports: list(PORTS, port),
})

const egress = struct('Allows traffic to any of the peers on any of the ports. {} allows everything.', {
  to: list('Missing or empty: to everywhere, inside and outside the cluster. Any matching peer is enough.', peer),
  ports: list(PORTS, port),
})

const spec = struct('The selected pods, and the traffic allowed to and from them.', {
  podSelector: labelSelector('The pods in this namespace that the policy applies to. {} or missing: all pods.'),
  policyTypes: list(
    'Directions in which the selected pods are isolated. Default: Ingress, plus Egress if there are egress rules.',
    enumeration('A direction.', POLICY_TYPE_WORDS),
  ),
  ingress: list('Traffic allowed to the selected pods. Rules are additive, also across policies.', ingress),
  egress: list('Traffic allowed from the selected pods. Rules are additive, also across policies.', egress),
})

const condition = struct('A condition of the policy.', {
  lastTransitionTime: time('Time of the last change.'),
  message: text('Human-readable reason.'),
  observedGeneration: integer('Generation it applies to.'),
  reason: text('Reason as one word.'),
  status: text('True, False or Unknown.'),
  type: text('Condition type.'),
})

const status = struct('Set by the network plugin. Alpha; removed in Kubernetes 1.28.', {
  conditions: list('The conditions of the policy.', condition),
})

/** k8s.io/api/networking/v1/types.go */
export const networkPolicySchema = struct(
  'Controls which traffic pods accept and send. If no policy selects a pod for a direction, all its traffic in that direction is allowed; otherwise, only what a rule allows. There are no deny rules.',
  {
    apiVersion: text('networking.k8s.io/v1'),
    kind: text('NetworkPolicy'),
    metadata: objectMeta,
    spec,
    status: until('1.28', byServer(status)),
  },
)
