import { INPUT_LIMITS } from '../base/limits.ts'
import { formatCount } from '../base/wording.ts'
import type { RulePage } from './rule-page.ts'

export const yamlRules: readonly RulePage[] = [
  {
    id: 'yaml/syntax',
    severity: 'error',
    docs: {
      finds: 'Text that kubectl and kube-apiserver cannot read as YAML or JSON.',
      why: 'The whole file is rejected: kubectl reports an error, and kube-apiserver does not start if the file is its audit policy. Both read YAML 1.1 with go-yaml, which differs from other parsers: an unquoted "*" is an alias without a name, tabs are not allowed as indentation, and a file that starts with "{" must be JSON.',
      exceptions: ['Text within the delimiters of Helm and Jinja templates, and variables such as ${NAME}.'],
      bad: `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: Metadata
    nonResourceURLs: [*]
`,
      good: `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: Metadata
    nonResourceURLs: ["*"]
  - level: Metadata
`,
    },
  },
  {
    id: 'yaml/duplicate-key',
    severity: 'error',
    docs: {
      finds: 'A key that is set twice in the same mapping.',
      why: 'The last value overwrites the first. An audit policy still loads: kube-apiserver 1.26 and later logs a single line, and earlier versions log nothing. Without "---", kubectl applies one mixture of both objects.',
      fixes: 'Adds a missing "---".',
      bad: `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: None
    users: ["system:kube-proxy"]
    verbs: ["get"]
    verbs: ["list"]
  - level: Metadata
`,
      good: `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: None
    users: ["system:kube-proxy"]
    verbs: ["get", "list"]
  - level: Metadata
`,
    },
  },
  {
    id: 'yaml/unread-text',
    severity: 'error',
    docs: {
      finds: 'Text that is ignored because it comes after the end of a document.',
      why: 'The first line sets the indentation. For go-yaml, which kubectl and kube-apiserver use, a later line with less indentation ends the document, and the text after it is silently ignored.',
      bad: `  apiVersion: audit.k8s.io/v1
  kind: Policy
  rules:
    - level: Metadata
omitStages: [RequestReceived]
`,
      good: `apiVersion: audit.k8s.io/v1
kind: Policy
rules:
  - level: Metadata
omitStages: [RequestReceived]
`,
    },
  },
  {
    id: 'yaml/too-large',
    severity: 'warning',
    docs: {
      finds: `An object that is only checked for what kube-apiserver rejects, because it has more than ${formatCount(INPUT_LIMITS.objectValues)} values.`,
      why: 'Rules compare the parts of an object with each other, which could take very long for an object of this size. So the object can have problems that are not reported. Each scalar, list and mapping is a value, and so are every 20 characters of a string. Aliases count with all that they refer to.',
    },
  },
  {
    id: 'yaml/too-many-problems',
    severity: 'error',
    docs: {
      finds: `A document that is only partly checked, because it has more than ${formatCount(INPUT_LIMITS.documentProblems)} problems.`,
      why: 'A generated List can have millions of problems, which would not fit into memory. They usually have the same cause: fix it, and the rest is checked.',
    },
  },
]
