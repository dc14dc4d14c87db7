import { Readable } from 'node:stream'
import type { AnalyzerId } from '../../server/src/analyzers/explanation.ts'
import { requestLines } from '../../server/src/cli/requests.ts'
import { readConfig } from '../../server/src/config/read-config.ts'
import { check, loadAuditPolicy, parseRequest, yamlToJson } from '../../server/src/index.ts'
import { EXAMPLES } from '../../server/src/request/problem.ts'
import { ruleIds } from '../../server/src/rules/index.ts'
import { PRESETS } from '../../server/src/rules/presets.ts'
import { filesOf } from '../../server/src/workspace/request-files.ts'

type Use = (text: string) => unknown

export const checkText: Use = text => check([{ uri: 'file:///grown.yaml', text }], { presets: PRESETS })

export const rulesFound = (text: string): string =>
  check([{ uri: 'file:///grown.yaml', text }], { presets: PRESETS })
    .map(({ rule }) => rule)
    .join()

export const POLICY = `apiVersion: audit.k8s.io/v1
kind: Policy
rules:
  - level: Metadata
    users: [alice]`

/** Manifests with all fields that have suggestions, and with a mistake that has a fix. */
export const edited: Record<AnalyzerId, string> = {
  'audit-policy': `apiVersion: audit.k8s.io/v1
kind: Policy
rules:
  - level: Metadata
    users: [alice]
    userGroups: [dev]
    verbs: [GET]
    namespaces: [shop]
    resources:
      - group: ""
        resources: [pods]
        resourceNames: [web]
  - level: None
    nonResourceURLs: [/healthz]
`,
  'network-policy': `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web, namespace: shop}
spec:
  podSelector:
    matchLabels: {app: web}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: {matchLabels: {app: db}}
        - ipBlock: {cidr: 10.0.0.1/8}
      ports:
        - port: 80
`,
  rbac: `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader, namespace: shop}
rules:
  - apiGroups: [""]
    resources: [pods, deployments]
    resourceNames: [web]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: reader, namespace: shop}
roleRef: {kind: Role, name: reader, apiGroup: rbac.authorization.k8s.io}
subjects:
  - kind: ServiceAccount
    name: web
    namespace: shop
`,
  'kube-apiserver': `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
apiServer:
  extraArgs:
    - {name: audit-log-path, value: /var/log/audit/audit.log}
    - {name: audit-log-mode, value: async}
  extraVolumes:
    - {name: logs, hostPath: /var/log/audit, mountPath: /var/log/audit, pathType: DirectoryOrCreate}
`,
  'csi-driver': `apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: csi.example.com}
spec:
  volumeLifecycleModes: [Ephemeral]
  tokenRequests:
    - audience: vault
`,
}

const EVENT = `{
  "apiVersion": "audit.k8s.io/v1", "kind": "Event", "verb": "create", "requestURI": "/api/v1/namespaces/shop/pods",
  "user": {"username": "alice", "groups": ["dev"]},
  "objectRef": {"resource": "pods", "namespace": "shop", "name": "web"},
  "requestObject": {"kind": "Pod", "metadata": {"name": "web", "labels": {"app": "web"}}}
}`

const REVIEW = `apiVersion: admission.k8s.io/v1
kind: AdmissionReview
request:
  operation: UPDATE
  userInfo: {username: alice, groups: [dev]}
  resource: {group: "", version: v1, resource: pods}
  namespace: shop
  object: {metadata: {labels: {app: web}}}
  oldObject: {metadata: {labels: {app: shop}}}
`

/** As from a slow program, a character at a time. */
const readRequests: Use = async text => {
  const stdin = Readable.from([...text])
  for await (const { problem } of requestLines('-', { cwd: '/', stdin }, { files: filesOf([]), namespace: undefined }))
    void problem
}

const readRequest: Use = text => parseRequest(text)

/** Texts of each form that something reads, besides the examples of the rules. */
export const forms: Record<string, { text: string; use: Use }> = {
  ...Object.fromEntries(Object.entries(EXAMPLES).map(([form, text]) => [`a ${form} line`, { text, use: readRequest }])),
  'a long kubectl line': {
    text: 'kubectl create role reader --verb=get,list --resource="pods",services -n shop --as=alice --as-group dev',
    use: readRequest,
  },
  'a file of requests': { text: 'get pods -n shop --as alice\nget /healthz\n', use: readRequests },
  'an audit event': { text: EVENT, use: readRequest },
  'an AdmissionReview': { text: REVIEW, use: readRequest },
  'a configuration': {
    text: 'kubernetesVersion: 1.33-1.36\nignore: ["charts/**/*.yaml"]\nfeatureGates:\n  StrictIPCIDRValidation: true\nrules:\n  audit/blind-spot: off\n',
    use: text => readConfig({ uri: 'file:///.whichrule.yaml', text }, ruleIds),
  },
  'an audit policy file': { text: POLICY, use: text => loadAuditPolicy(text).evaluate?.({ user: null, verb: 'get' }) },
  'YAML of all kinds': {
    text: 'a: &a {"b\\u0041": \'c\', d: [1, 0x1F, 2001-01-01, .inf]}\ne: !!str |\n  long\n  text\nf: {<<: *a, g: *a}\n? h\n: >-\n  i\n',
    use: text => yamlToJson(text),
  },
  'a Helm template': {
    text: `{{- if .Values.audit }}\n${POLICY}\n{{- range .Values.rules }}\n  - level: {{ .level | quote }}\n{{- end }}\n{{- end }}\n`,
    use: checkText,
  },
  'comments that switch rules off': {
    text: `# whichrule-disable audit/blind-spot, audit/unknown-resource -- why\n${POLICY}\n  # whichrule-disable-next-line audit/unknown-verb\n  - level: None\n    # explain: get pods -n shop --as alice\n`,
    use: checkText,
  },
  'policies in a ConfigMap': {
    text: `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: audit}\ndata:\n  policy.yaml: |\n${POLICY.replaceAll(/^/gm, '    ')}\n`,
    use: checkText,
  },
}

const policyWith = (rules: string): string => `apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n${rules}`

const blocking = (ranges: string): string => `${edited['network-policy'].split('ingress:')[0]}egress:
    - to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except:
${ranges}`

const POD = `apiVersion: v1
kind: Pod
metadata: {name: NAME, namespace: shop, labels: {app: web}}
spec: {containers: [{name: web, image: web}]}
`

const inTwoRules = (copies: number, peer: (i: number) => string): string =>
  `${edited['network-policy'].split('ingress:')[0]}ingress:\n${`    - from:\n${repeat(copies / 2, i => `        - ${peer(i)}\n`)}`.repeat(2)}`

const asItem = (text: string): string => `  - ${text.trimEnd().replaceAll('\n', '\n    ')}\n`

/** Files with very many of one thing, each with a name of its own. */
export const many: Record<string, (copies: number) => string> = {
  'objects in a List': copies =>
    `apiVersion: v1\nkind: List\nitems:\n${repeat(copies / 2, i =>
      edited.rbac.replaceAll('reader', `reader${i}`).split('---\n').map(asItem).join(''),
    )}`,
  'policies for the same pods': copies =>
    repeat(
      copies,
      i =>
        `${edited['network-policy'].replace('name: web', `name: web${i}`)}---\n${POD.replace('NAME', `web${i}`)}---\n`,
    ),
  'expected connections': copies =>
    repeat(
      copies,
      i => `# expect: shop/(app=web) -> shop/(app=web${i}) 80 => denied
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web${i}, namespace: shop}
spec: {podSelector: {matchLabels: {app: web${i}}}}
---
`,
    ),
  'expected connections of pods that are in no file': copies =>
    repeat(
      copies,
      i => `# expect: shop/a${i} -> shop/b${i} 80 => depends
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web${i}, namespace: shop}
spec: {podSelector: {matchLabels: {app: web${i}}}}
---
`,
    ),
  'expected connections that each policy allows': copies =>
    repeat(
      copies,
      i => `# expect: 10.0.0.1 -> shop/b${i} 80 => allowed
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web${i}, namespace: shop}
spec: {podSelector: {matchLabels: {app: web${i}}}, ingress: [{}]}
---
`,
    ),
  'expected requests': copies =>
    `${repeat(copies, i => `# expect: get pods -n shop --as user${i} => None\n`)}${policyWith(repeat(copies, i => `  - {level: None, users: [user${i}]}\n`))}`,
  'excluded ranges': copies => blocking(repeat(copies, i => `              - 10.${i >> 8}.${i & 255}.0/24\n`)),
  'addresses in two rules': copies => inTwoRules(copies, i => `ipBlock: {cidr: 10.${i >> 8}.${i & 255}.0/24}`),
  'rules with an excluded range': copies =>
    `${edited['network-policy'].split('ingress:')[0]}egress:\n${repeat(copies, i => `    - to: [{ipBlock: {cidr: 10.0.0.0/8, except: [10.${i >> 8}.${i & 255}.0/24]}}]\n`)}`,
  'selectors in two rules': copies => inTwoRules(copies, i => `podSelector: {matchLabels: {app: web${i}}}`),
  'rules with anchors': copies => policyWith(repeat(copies, i => `  - &rule${i} {level: Metadata}\n`)),
  'merged rules': copies => policyWith(`  - &rule {level: None, verb: [get]}\n${'  - <<: *rule\n'.repeat(copies)}`),
  'policies in strings': copies =>
    `apiVersion: v1\nkind: ConfigMap\ndata:\n${repeat(copies, i => `  policy${i}.yaml: |\n${POLICY.replaceAll(/^/gm, '    ')}\n`)}`,
  'expectations in strings': copies =>
    `apiVersion: v1\nkind: ConfigMap\ndata:\n${repeat(copies, i => `  Pod${i}.yaml: |\n    # expect: get pods => None\n${POLICY.replaceAll(/^/gm, '    ')}\n`)}`,
  'empty documents': copies => '---\n'.repeat(copies),
}

const repeat = (copies: number, piece: (i: number) => string): string =>
  Array.from({ length: copies }, (_, i) => piece(i)).join('')
