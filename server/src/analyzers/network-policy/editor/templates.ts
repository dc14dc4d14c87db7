import type { Template } from '../../contract/editing.ts'

const policy = (name: string, spec: string): string => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ${name}
  namespace: \${1:shop}
spec:
${spec.replaceAll(/^(?=.)/gm, '  ')}
`

const DNS = `- to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: kube-system
      podSelector:
        matchLabels:
          k8s-app: kube-dns
  ports:
    - protocol: UDP
      port: 53
    - protocol: TCP
      port: 53`

export const CONDITION = `- key: $1\n  operator: \${2|In,NotIn|}\n  values: [$3]`

const APP = `podSelector:
  matchLabels:
    app: \${2:web}`

/** Complete policies to start from; snippets/network-policy.json has the same ones. */
export const TEMPLATES: readonly Template[] = [
  {
    label: 'NetworkPolicy, allow from these pods',
    documentation: 'Allows pods with a label to reach an app in the same namespace on one port.',
    snippet: policy(
      `\${2:web}-from-\${3:frontend}`,
      `${APP}
policyTypes: [Ingress]
ingress:
  - from:
      - podSelector:
          matchLabels:
            app: \${3:frontend}
    ports:
      - protocol: \${4|TCP,UDP,SCTP|}
        port: \${5:8080}`,
    ),
  },
  {
    label: 'NetworkPolicy, deny ingress by default',
    documentation: 'Blocks all traffic to pods in the namespace, unless another policy allows it.',
    snippet: policy('default-deny-ingress', 'podSelector: {}\npolicyTypes: [Ingress]'),
  },
  {
    label: 'NetworkPolicy, deny egress by default',
    documentation: 'Blocks all traffic from pods in the namespace except DNS, unless another policy allows it.',
    snippet: policy('default-deny-egress', `podSelector: {}\npolicyTypes: [Egress]\negress:\n${indentLines(DNS)}`),
  },
  {
    label: 'NetworkPolicy, deny all traffic by default',
    documentation:
      'Blocks all traffic to and from pods in the namespace except DNS lookups, unless another policy allows it.',
    snippet: policy('default-deny', `podSelector: {}\npolicyTypes: [Ingress, Egress]\negress:\n${indentLines(DNS)}`),
  },
  {
    label: 'NetworkPolicy, allow from a namespace',
    documentation: 'Allows all pods in another namespace to reach an app on one port.',
    snippet: policy(
      `\${2:web}-from-\${3:gateway}`,
      `${APP}
policyTypes: [Ingress]
ingress:
  - from:
      - namespaceSelector:
          matchLabels:
            kubernetes.io/metadata.name: \${3:gateway}
    ports:
      - protocol: \${4|TCP,UDP,SCTP|}
        port: \${5:8080}`,
    ),
  },
  {
    label: 'NetworkPolicy, allow from the same namespace',
    documentation: 'Pods in the namespace accept traffic only from each other.',
    snippet: policy(
      'allow-same-namespace',
      'podSelector: {}\npolicyTypes: [Ingress]\ningress:\n  - from:\n      - podSelector: {}',
    ),
  },
  {
    label: 'NetworkPolicy, allow DNS',
    documentation: 'Allows all pods in the namespace to use the cluster DNS, over UDP and TCP.',
    snippet: policy('allow-dns', `podSelector: {}\npolicyTypes: [Egress]\negress:\n${indentLines(DNS)}`),
  },
  {
    label: 'NetworkPolicy, allow a range of ports',
    documentation: 'Allows an app to reach addresses outside the cluster on a range of ports.',
    snippet: policy(
      `\${2:web}-ports`,
      `${APP}
policyTypes: [Egress]
egress:
  - to:
      - ipBlock:
          cidr: \${3:192.0.2.0/24}
    ports:
      - protocol: \${4|TCP,UDP,SCTP|}
        port: \${5:32000}
        endPort: \${6:32768}
${indentLines(DNS)}`,
    ),
  },
]

function indentLines(lines: string): string {
  return lines.replaceAll(/^(?=.)/gm, '  ')
}
