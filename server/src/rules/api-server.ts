import type { RulePage } from './rule-page.ts'

const GOOD = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: Metadata
`

const PEERS = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-office
  namespace: shop
spec:
  podSelector: {}
  policyTypes: [Ingress]
  ingress:
    - from:
`

/**
 * Problems that the API server reports, or kube-apiserver when it reads its audit policy file: one rule for each type
 * of field error (k8s.io/apimachinery/pkg/util/validation/field), and for each earlier stage that can fail.
 */
export const apiServerRules: readonly RulePage[] = [
  {
    id: 'apiserver/required',
    severity: 'error',
    docs: {
      finds: 'A missing required field.',
      why: 'kubectl apply fails, and nothing changes. For an audit policy, kube-apiserver logs the error and does not start. Missing, null and empty values are treated the same. A missing name is not reported if a program fills it in: "name: ##NAME##", or a comment such as "# name is set at runtime".',
      bad: `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - verbs: ["delete"]
  - level: Metadata
`,
      good: `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: Request
    verbs: ["delete"]
  - level: Metadata
`,
    },
  },
  {
    id: 'apiserver/invalid',
    severity: 'error',
    docs: {
      finds: 'A value with an invalid format.',
      why: 'This one value causes the whole object, or the whole audit policy file, to be rejected.',
      exceptions: [
        'Values that a program replaces: <CHARTNAME> in a starter chart, ($name) in a Chainsaw test, and "replaced by …".',
      ],
      bad: `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: None
    nonResourceURLs: ["healthz*"]
  - level: Metadata
`,
      good: `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: None
    nonResourceURLs: ["/healthz*"]
  - level: Metadata
`,
    },
  },
  {
    id: 'apiserver/not-supported',
    severity: 'error',
    docs: {
      finds: 'A value that the field does not allow.',
      why: 'This one value causes the whole object, or the whole audit policy file, to be rejected. Values are case-sensitive: "metadata" is not "Metadata".',
      fixes: 'Changes it to the most similar allowed value.',
      bad: `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: metadata
`,
      good: GOOD,
    },
  },
  {
    id: 'apiserver/forbidden',
    severity: 'error',
    docs: {
      finds: 'A field that is not allowed in combination with another one.',
      why: 'The object is rejected while it has both, for example an ipBlock and a selector in one peer of a NetworkPolicy, or "values" with the operator Exists.',
      fixes: 'Splits the peer into two, which match either one or the other.',
      bad: `${PEERS}        - ipBlock: { cidr: 192.0.2.0/24 }
          podSelector:
            matchLabels: { app: gate }
`,
      good: `${PEERS}        - ipBlock: { cidr: 192.0.2.0/24 }
        - podSelector:
            matchLabels: { app: gate }
`,
    },
  },
  {
    id: 'apiserver/duplicate',
    severity: 'error',
    docs: { finds: 'Two equal entries in a list whose entries must be different.', why: 'The object is rejected.' },
  },
  {
    id: 'apiserver/too-long',
    severity: 'error',
    docs: { finds: 'A string or list that exceeds the size limit.', why: 'The object is rejected.' },
  },
  {
    id: 'apiserver/unknown-field',
    severity: 'error',
    docs: {
      finds: 'A field that the API server does not know.',
      why: 'In an audit policy, kube-apiserver ignores the field, and logs at most one line about it. If the field was meant as a condition, the rule matches more requests than intended. For other objects, kubectl rejects the object by default (--validate); other clients get a warning, and the field is dropped.',
      exceptions: ['Keys from templates.'],
      fixes: 'Renames the key to the most similar field, or moves it to the correct place.',
      bad: `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: None
    users: ["system:kube-proxy"]
    verb: ["get", "list", "watch"]
  - level: Metadata
`,
      good: `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: None
    users: ["system:kube-proxy"]
    verbs: ["get", "list", "watch"]
  - level: Metadata
`,
    },
  },
  {
    id: 'apiserver/decode',
    severity: 'error',
    docs: {
      finds: 'A value or document of the wrong type, such as a string instead of a list.',
      why: 'The object, or the audit policy file, is rejected. Values are not converted: an unquoted number, true, yes or on is not a string.',
      fixes: 'Quotes the value, or changes it to a list.',
      bad: `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: Metadata
    verbs: get
`,
      good: `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: Metadata
    verbs: ["get"]
  - level: Metadata
`,
    },
  },
  {
    id: 'apiserver/no-kind-match',
    severity: 'error',
    docs: {
      finds: 'An apiVersion and kind that this version of Kubernetes does not serve.',
      why: 'kubectl reports "no matches for kind" and applies nothing. kube-apiserver does not start with such an audit policy. The audit policy versions v1beta1 and v1alpha1 were removed in Kubernetes 1.24, and NetworkPolicies of extensions/v1beta1 in 1.16.',
      fixes: 'Changes it to a version that is served.',
      bad: `apiVersion: audit.k8s.io/v1beta1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: Metadata
`,
      good: GOOD,
    },
  },
  {
    id: 'apiserver/missing-type-meta',
    severity: 'error',
    docs: {
      finds: 'A document that looks like a supported object, but lacks apiVersion or kind.',
      why: 'kubectl rejects the object, because its type is unknown. kube-apiserver does not start with an audit policy without apiVersion. It loads one without kind, which other tools do not recognize; the severity is then information.',
      fixes: 'Adds the missing line.',
      bad: `omitStages: [RequestReceived]
rules:
  - level: Metadata
`,
      good: GOOD,
    },
  },
  {
    id: 'apiserver/label-without-value',
    severity: 'warning',
    docs: {
      finds: 'A selector with a label that has no value.',
      why: 'YAML reads a missing value as null, which is also what an unset template value produces. kubectl apply drops such a label, so the selector selects more, or everything if it has no other condition. kubectl create, server-side apply and older versions of kubectl store "", which usually selects nothing.',
      exceptions: ['Values that a template fills in, and kustomize patches, where null removes a label.'],
      fixes: 'Changes the value to "", for labels whose value is really empty. Not applied automatically.',
      bad: `${PEERS}        - podSelector:
            matchLabels:
              app:
`,
      good: `${PEERS}        - podSelector:
            matchLabels:
              app: gate
`,
    },
  },
  {
    id: 'apiserver/warning',
    severity: 'warning',
    docs: {
      finds: 'A value that the API server accepts with a warning.',
      why: 'kubectl prints the warning, and the object is stored. The notation is deprecated or ambiguous: in Kubernetes 1.33 and later, address ranges with bits after the prefix, leading zeros, IPv4 addresses written as IPv6, and IPv6 addresses in an unusual form. Kubernetes 1.36 and later rejects all but the last, unless the stored object already has them.',
      fixes: 'Writes the range in the standard form.',
      bad: `${PEERS}        - ipBlock: { cidr: "2001:DB8:0:0::/64" }
`,
      good: `${PEERS}        - ipBlock: { cidr: "2001:db8::/64" }
`,
    },
  },
]
