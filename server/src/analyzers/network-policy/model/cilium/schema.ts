/** The schema of CiliumNetworkPolicy and CiliumClusterwideNetworkPolicy. It follows the CRDs of Cilium 1.20. */
import { labelSelectorSchema, OPERATOR_WORDS, selectorRequirement } from '../../../../objects/label-selector-schema.ts'
import { objectMeta } from '../../../../objects/object-meta-schema.ts'
import {
  anyStructSchema,
  boolSchema,
  int32Schema,
  intOrStringSchema,
  listSchema,
  requiredFieldsSchema,
  type Schema,
  setByServer,
  strictEnumSchema,
  structSchema,
  textListSchema,
  textMapSchema,
  textSchema,
  unionSchema,
  withConstraints,
} from '../../../../objects/schema-terms.ts'

export const CILIUM_VERSION = '1.20'

const atMost = (max: number, schema: Schema) => withConstraints({ bounds: [0, max] }, schema)

const describeAll = (values: readonly string[], description: string) =>
  Object.fromEntries(values.map(value => [value, description]))

const requirement = requiredFieldsSchema(['key', 'operator'], selectorRequirement.description, {
  ...selectorRequirement.properties,
  operator: strictEnumSchema('How the label is compared.', OPERATOR_WORDS),
})

const selector = (description: string) => labelSelectorSchema(description, requirement)

export const ENTITIES = {
  world: 'Every address outside the cluster.',
  cluster: 'All pods and nodes, and kube-apiserver.',
  'kube-apiserver': 'kube-apiserver, wherever it runs.',
  host: "The pod's own node, including its hostNetwork pods.",
  'remote-node': 'The other nodes, including their hostNetwork pods.',
  ingress: "The proxy of Cilium's Ingress and Gateway.",
  all: 'Everyone, inside and outside the cluster.',
  'cluster-mesh': 'This cluster and the others of its mesh.',
  init: 'Pods whose labels Cilium does not know yet.',
  health: "Cilium's health checks.",
  unmanaged: 'Pods that Cilium does not manage.',
  none: 'No one.',
}

const PROTOCOLS = {
  TCP: 'TCP only.',
  UDP: 'UDP only.',
  SCTP: 'SCTP only. SCTP must be enabled in the Cilium agent.',
  ANY: 'TCP, UDP and SCTP.',
  ...describeAll(
    ['VRRP', 'IGMP', 'GRE', 'IPIP', 'IPV6', 'ESP', 'AH'],
    'This protocol has no ports. The Cilium agent needs the option enable-extended-ip-protocols.',
  ),
}

export const ICMP_TYPES = {
  ...describeAll(
    ['EchoRequest', 'EchoReply', 'DestinationUnreachable', 'TimeExceeded', 'ParameterProblem', 'RouterAdvertisement'],
    'For IPv4 and IPv6.',
  ),
  ...describeAll(['ExtendedEchoRequest', 'ExtendedEcho Reply'], 'For IPv4 and IPv6.'),
  ...describeAll(['Echo', 'Redirect', 'RouterSelection', 'Timestamp', 'TimestampReply', 'Photuris'], 'For IPv4.'),
  ...describeAll(
    [
      'PacketTooBig',
      'RedirectMessage',
      'RouterSolicitation',
      'RouterRenumbering',
      'NeighborSolicitation',
      'NeighborAdvertisement',
      'MobilePrefixSolicitation',
      'MobilePrefixAdvertisement',
      'MulticastListenerQuery',
      'MulticastListenerReport',
      'MulticastListenerDone',
      'ICMPNodeInformationQuery',
      'ICMPNodeInformationResponse',
      'InverseNeighborDiscoverySolicitation',
      'InverseNeighborDiscoveryAdvertisement',
      'HomeAgentAddressDiscoveryRequest',
      'HomeAgentAddressDiscoveryReply',
      'DuplicateAddressRequestCodeSuffix',
      'DuplicateAddressConfirmationCodeSuffix',
    ],
    'For IPv6.',
  ),
}

const port = structSchema('One port or range.', {
  port: textSchema(
    'A number in quotes, or the name of a container port. Use the port of the pod, not of its Service. "0" matches all ports.',
  ),
  endPort: atMost(65535, int32Schema('The last port of a range, without quotes.')),
  protocol: strictEnumSchema('Default: ANY.', PROTOCOLS),
})

const ports = atMost(40, listSchema('The ports. Traffic has to match only one of them.', port))

const dnsName = unionSchema('Either "matchName" or "matchPattern".', {
  matchName: atMost(255, textSchema('Exactly this name.')),
  matchPattern: atMost(
    255,
    textSchema(
      'A pattern for DNS names. "*" matches any characters except dots, and a leading "**." matches subdomains at any depth. "*" alone matches all names.',
    ),
  ),
})

const secret = requiredFieldsSchema(['name'], 'A Secret.', {
  name: textSchema('The name of the Secret.'),
  namespace: textSchema('The namespace of the Secret.'),
})

const tls = (description: string) =>
  requiredFieldsSchema(['secret'], description, {
    secret,
    certificate: textSchema("The Secret's key for the certificate."),
    privateKey: textSchema("The Secret's key for the private key."),
    trustedCA: textSchema("The Secret's key for the CA."),
  })

const headerMatch = requiredFieldsSchema(['name'], 'One header.', {
  name: textSchema('The name of the header.'),
  value: textSchema('The value that the header must have.'),
  secret,
  mismatch: strictEnumSchema('What happens if the value differs. Default: the request is denied.', {
    LOG: 'Allows and logs the request.',
    ADD: 'Adds the header.',
    DELETE: 'Removes the header.',
    REPLACE: 'Sets the header.',
  }),
})

const httpRequest = structSchema('A request must match all fields. {} matches every request.', {
  method: textSchema('A regular expression (RE2) for the whole method.'),
  path: textSchema('A regular expression (RE2) for the whole path.'),
  host: textSchema('A regular expression for the Host header.'),
  headers: textListSchema('Headers that must be present.', '"Name" or "Name: value".'),
  headerMatches: listSchema('Headers that must have a specific value.', headerMatch),
})

/** These fields of toPorts configure a proxy. It filters requests, so they only change the verdict of a request with a path. */
export const PROXY_FIELDS = {
  rules: structSchema('Sends the connections through a proxy, which only passes these requests.', {
    http: listSchema('The allowed HTTP requests. Needs "protocol: TCP".', httpRequest),
    dns: listSchema('The names that may be looked up. toFQDNs only learns addresses from these lookups.', dnsName),
  }),
  serverNames: withConstraints(
    { bounds: [1, Infinity], isSet: true },
    textListSchema('The allowed TLS server names (SNI).', 'A name or pattern.'),
  ),
  terminatingTLS: tls('The certificate with which the proxy terminates TLS.'),
  originatingTLS: tls('How the proxy opens TLS to the destination.'),
  listener: requiredFieldsSchema(['envoyConfig', 'name'], 'An Envoy listener that gets the connections. Egress only.', {
    envoyConfig: requiredFieldsSchema(['name'], 'The object that defines the listener.', {
      kind: textSchema('CiliumEnvoyConfig or CiliumClusterwideEnvoyConfig.'),
      name: textSchema('The name of the object.'),
    }),
    name: textSchema('The name of the listener.'),
    priority: withConstraints({ bounds: [1, 100] }, int32Schema('Among several listeners, the lowest number wins.')),
  }),
}

const cidr = textSchema('Address and prefix length: "192.0.2.0/24".')

const cidrSet = structSchema('One of "cidr", "cidrGroupRef" and "cidrGroupSelector".', {
  cidr,
  cidrGroupRef: textSchema('The name of a CiliumCIDRGroup.'),
  cidrGroupSelector: selector('Selects CiliumCIDRGroups by label.'),
  except: listSchema('Ranges inside "cidr" that this item does not match.', cidr),
})

const serviceNamespace = textSchema('The namespace of the Service. Default: all namespaces.')

const service = structSchema('A Service, by name or by labels.', {
  k8sService: structSchema('One Service.', { serviceName: textSchema('Its name.'), namespace: serviceNamespace }),
  k8sServiceSelector: requiredFieldsSchema(['selector'], 'Services by their own labels.', {
    selector: selector('Selects Services by label.'),
    namespace: serviceNamespace,
  }),
})

const icmpType = requiredFieldsSchema(['type'], 'One type of message.', {
  type: { ...intOrStringSchema('A number, or a name such as EchoRequest.'), 'x-values': ICMP_TYPES },
  family: strictEnumSchema('Default: IPv4.', { IPv4: 'ICMP.', IPv6: 'ICMPv6.' }),
})

const icmps = listSchema(
  'ICMP messages. A rule cannot also have toPorts.',
  structSchema('Types of messages.', {
    fields: atMost(40, listSchema('The ICMP types. A message has to match only one of them.', icmpType)),
  }),
)

const authentication = requiredFieldsSchema(['mode'], 'Mutual authentication of the two pods.', {
  mode: strictEnumSchema('Whether the pods must authenticate each other.', {
    required: 'The pods must authenticate each other.',
    disabled: 'The pods do not have to authenticate each other.',
    'test-always-fail': 'Authentication always fails. For tests.',
  }),
})

const peerFields = (prefix: 'from' | 'to') => ({
  [`${prefix}Endpoints`]: listSchema(
    'The pods at the other end of the connection. A pod has to match only one of the selectors.',
    selector(
      "Selects pods by label. A CiliumNetworkPolicy selects only pods in its own namespace by default. To select other namespaces, use the key io.kubernetes.pod.namespace for a namespace's name, or io.cilium.k8s.namespace.labels.KEY for a namespace's label.",
    ),
  ),
  [`${prefix}Entities`]: listSchema('Well-known groups of peers.', strictEnumSchema('An entity.', ENTITIES)),
  [`${prefix}CIDR`]: listSchema('Addresses outside the cluster. Never matches a pod or node.', cidr),
  [`${prefix}CIDRSet`]: listSchema(
    'Address ranges outside the cluster, each with optional exceptions. Never matches a pod or node.',
    cidrSet,
  ),
  [`${prefix}Nodes`]: listSchema(
    'The nodes at the other end of the connection. Cilium rejects the policy unless its Helm value nodeSelectorLabels is enabled.',
    selector('Selects nodes by label.'),
  ),
  [`${prefix}Groups`]: listSchema('Groups of a cloud provider, such as security groups.', anyStructSchema('A group.')),
  [`${prefix}Requires`]: listSchema(
    'Labels that every peer must also have. Removed in Cilium 1.19.',
    selector('The required labels.'),
  ),
})

function ruleSchema(prefix: 'from' | 'to', action: 'allow' | 'deny'): Schema {
  const isEgress = prefix === 'to'
  const allows = action === 'allow'
  const toFQDNs = listSchema(
    'Addresses outside the cluster, by DNS name. A "dns" rule under toPorts must also allow the lookup of that name.',
    dnsName,
  )
  return structSchema(
    'The rule matches traffic if one of its peers and one of its ports match. It cannot mix kinds of peers, such as endpoints and CIDRs. {} matches nothing.',
    {
      ...peerFields(prefix),
      ...(isEgress && allows && { toFQDNs }),
      ...(isEgress && { toServices: listSchema('The pods that these Services select.', service) }),
      toPorts: listSchema(
        'The ports of the destination. Default: all ports.',
        structSchema('A group of ports.', { ports, ...(allows && PROXY_FIELDS) }),
      ),
      icmps,
      ...(allows && { authentication }),
    },
  )
}

const spec = structSchema('The selected pods or nodes, and at least one rule.', {
  description: textSchema('What the policy is for. Cilium does not use it.'),
  endpointSelector: selector(
    "The pods that the policy applies to. {} selects all. A namespaced policy only selects pods in the policy's namespace.",
  ),
  nodeSelector: selector('The nodes that the policy applies to. Only in a CiliumClusterwideNetworkPolicy.'),
  ingress: listSchema(
    'Allows these incoming connections, and denies the rest. To deny all, write [{}], not [].',
    ruleSchema('from', 'allow'),
  ),
  egress: listSchema(
    'Allows these outgoing connections, and denies the rest. To deny all, write [{}], not [].',
    ruleSchema('to', 'allow'),
  ),
  ingressDeny: listSchema('Denies these incoming connections, whatever any policy allows.', ruleSchema('from', 'deny')),
  egressDeny: listSchema('Denies these outgoing connections, whatever any policy allows.', ruleSchema('to', 'deny')),
  enableDefaultDeny: structSchema(
    'Whether this policy denies connections that no rule allows. Set it separately for ingress and egress.',
    {
      ingress: boolSchema('Default: true if there is a rule in ingress or ingressDeny.'),
      egress: boolSchema('Default: true if there is a rule in egress or egressDeny.'),
    },
  ),
  labels: listSchema(
    "Labels that identify the rules in Cilium's tools. They select nothing.",
    requiredFieldsSchema(['key'], 'A label.', {
      key: textSchema('The label key.'),
      value: textSchema('The label value.'),
      source: textSchema('Where the label comes from.'),
    }),
  ),
  log: textMapSchema('"value" is added to the flows in Hubble. Needs Cilium 1.18 or later.', 'At most 32 characters.'),
})

export const ciliumSchema = structSchema('Rules for the connections of pods or nodes, enforced by Cilium.', {
  apiVersion: textSchema('cilium.io/v2'),
  kind: textSchema('CiliumNetworkPolicy or CiliumClusterwideNetworkPolicy'),
  metadata: objectMeta,
  spec,
  specs: listSchema('Several specs. If one is invalid, none has an effect.', spec),
  status: setByServer(anyStructSchema('Set by Cilium.')),
})
