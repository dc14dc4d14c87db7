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
      why: 'kube-apiserver rejects an object that lacks a required field. If the field is missing from an audit policy, kube-apiserver logs the error and does not start. A null or empty value counts as missing.',
      exceptions: [
        'The object\'s name is missing, but the file shows that a program fills it in. Examples are "name: ##NAME##" and the comment "# name is set at runtime".',
      ],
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
        'The value is a placeholder that a program replaces. Examples are <CHARTNAME> in a Helm starter chart, ($name) in a Chainsaw test, and a value that says "replaced by …".',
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
      fixes: 'The quick fix replaces the value with the most similar allowed value.',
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
      why: 'kube-apiserver rejects an object that has both fields. For example, one peer of a NetworkPolicy cannot have both an ipBlock and a selector. Likewise, a selector expression with the operator Exists cannot have "values".',
      fixes:
        'The quick fix splits such a NetworkPolicy peer into one peer with the ipBlock and one with the selectors. Traffic is then allowed if it matches either peer.',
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
      exceptions: ['The key is a template expression whose value Whichrule does not know.'],
      fixes: 'The quick fix renames the key to the most similar field, or moves the key to the correct place.',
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
      why: 'kube-apiserver rejects the object or the audit policy file, because it does not convert values to the expected type. For example, YAML reads an unquoted 80 as a number, and an unquoted true, yes or on as a boolean. A field that expects a string accepts none of these values.',
      fixes: 'The quick fix puts the value in quotes, or wraps it in a list.',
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
      why: 'kubectl reports "no matches for kind" and does not apply the object. kube-apiserver does not start with such an audit policy. The audit policy versions v1beta1 and v1alpha1 were removed in Kubernetes 1.24. The NetworkPolicy version extensions/v1beta1 was removed in Kubernetes 1.16.',
      fixes: 'The quick fix changes apiVersion to a version that Kubernetes serves.',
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
      why: [
        'kubectl rejects the object, because its type is unknown. kube-apiserver does not start if its audit policy has no apiVersion.',
        'If an audit policy only lacks "kind", kube-apiserver loads it, but other tools do not recognize the file. The severity is then information.',
      ].join('\n\n'),
      fixes: 'The quick fix adds the missing apiVersion or kind.',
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
      why: [
        'YAML reads a label without a value, such as "app:", as null. This often happens when a template variable is not set.',
        'The effect depends on the client. kubectl apply drops the label, so the selector selects more objects, or all objects if it has no other condition. kubectl create, server-side apply and older versions of kubectl store the value "", which usually selects nothing.',
      ].join('\n\n'),
      exceptions: [
        'The value is a template expression that Whichrule has not rendered.',
        'The file is a kustomize patch, in which null removes a label.',
      ],
      fixes:
        'The quick fix sets the value to "". It is not applied automatically, because it is only right if you mean a label with an empty value.',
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
      why: [
        "kube-apiserver stores the object, but kubectl prints a warning that the value's notation is deprecated or ambiguous.",
        'Kubernetes 1.33 and later warns about CIDRs with host bits (192.0.2.5/24), with leading zeros, or with an IPv4 address written as IPv6. Kubernetes 1.36 and later rejects these three forms, unless the stored object already has the value. An IPv6 address that is not in canonical form, such as 2001:DB8:0:0::, only causes a warning.',
      ].join('\n\n'),
      fixes: 'The quick fix rewrites the CIDR in its canonical form.',
      bad: `${PEERS}        - ipBlock: { cidr: "2001:DB8:0:0::/64" }
`,
      good: `${PEERS}        - ipBlock: { cidr: "2001:db8::/64" }
`,
    },
  },
]
