/** What kube-apiserver answers with OwnerReferencesPermissionEnforcement. test/cluster/admission.test.ts checks each row. */

export interface AdmissionCase {
  /** What follows "kubectl". The objects of STORED exist, and each key of FILES is a file. */
  readonly line: string
  /** What the user has in addition to the verbs of the command. */
  readonly rule?: string
  /** The permission without which kube-apiserver rejects the request. */
  readonly lacks?: string
}

const configMap = (name: string, owner?: string) =>
  `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}, ownerReferences: [${owner ? `{${owner}, name: web, uid: "1"}` : ''}]}}`
const DEPLOYMENT = 'apiVersion: apps/v1, kind: Deployment'

export const FILES: Readonly<Record<string, string>> = {
  'owned.yaml': configMap('new', DEPLOYMENT),
  'blocking.yaml': configMap('new', `${DEPLOYMENT}, blockOwnerDeletion: true`),
  'of-node.yaml': configMap('new', 'apiVersion: v1, kind: Node, blockOwnerDeletion: true'),
  'adopted.yaml': configMap('old', DEPLOYMENT),
}

export const STORED = configMap('old')

const finalizers = (group: string, resource: string, name = 'web') =>
  `{apiGroups: ["${group}"], resources: [${resource}/finalizers], resourceNames: [${name}], verbs: [update]}`
const signer = (name: string) =>
  `{apiGroups: [certificates.k8s.io], resources: [signers], resourceNames: ["${name}"], verbs: [approve]}`
const FINALIZERS = 'update on deployments.apps/finalizers web'
const APPROVE = 'certificate approve shop-client'
const SIGNER = 'approve on signers.certificates.k8s.io example.com/signer'

export const ADMISSIONS: readonly AdmissionCase[] = [
  { line: 'create -f owned.yaml' },
  { line: 'create -f blocking.yaml', lacks: FINALIZERS },
  { line: 'create -f blocking.yaml', rule: finalizers('apps', 'deployments') },
  { line: 'create -f blocking.yaml', rule: finalizers('apps', 'deployments', 'other'), lacks: FINALIZERS },
  { line: 'create -f of-node.yaml', lacks: 'update on nodes/finalizers web' },
  { line: 'create -f of-node.yaml', rule: finalizers('', 'nodes') },
  { line: 'apply -f adopted.yaml', lacks: 'delete on configmaps old' },
  { line: 'apply -f adopted.yaml', rule: '{apiGroups: [""], resources: [configmaps], verbs: [delete]}' },
  { line: 'label -f adopted.yaml a=b' },
  { line: APPROVE, rule: signer('example.com/other'), lacks: SIGNER },
  { line: APPROVE, rule: signer('example.org/*'), lacks: SIGNER },
  { line: APPROVE, rule: signer('example.com/*') },
  { line: APPROVE, rule: signer('example.com/signer') },
]

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'
const USUAL = `{apiGroups: ["", certificates.k8s.io], resources: [configmaps, certificatesigningrequests, certificatesigningrequests/approval], verbs: [get, create, update, patch]}`

export const formatRoles = ({ rule = '' }: AdmissionCase, user: string): string => `---
{${RBAC}, kind: ClusterRole, metadata: {name: ${user}}, rules: [${USUAL}, ${rule}]}
---
{${RBAC}, kind: ClusterRoleBinding, metadata: {name: ${user}}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ${user}}, subjects: [{kind: User, name: ${user}}]}
`
