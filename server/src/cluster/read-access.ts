import type { KubernetesObject } from '../objects/object.ts'
import { createReader, type StructReader } from '../objects/struct-reader.ts'
import type { AccessBinding, AccessObject, AccessRole } from './access.ts'

/** OpenShift stores the roles of its older API as ordinary ones. */
export const isOpenShiftRole = ({ apiVersion, kind }: KubernetesObject): boolean =>
  apiVersion === 'authorization.openshift.io/v1' && (kind === 'Role' || kind === 'ClusterRole')

/** undefined if it is neither a role nor a binding. */
export function readAccessObject(object: KubernetesObject): AccessObject | undefined {
  const { kind, apiVersion, root, path } = object
  if (apiVersion !== 'rbac.authorization.k8s.io/v1' && !isOpenShiftRole(object)) return undefined
  const reader = createReader(root, path)
  if (kind === 'Role' || kind === 'ClusterRole') return readRole(object, kind, reader)
  return kind === 'RoleBinding' || kind === 'ClusterRoleBinding' ? readBinding(object, kind, reader) : undefined
}

/** "shop/web", if it is a ServiceAccount whose token is not mounted automatically. */
export function readAccountWithoutToken({ apiVersion, kind, root, path }: KubernetesObject): string | undefined {
  if (apiVersion !== 'v1' || kind !== 'ServiceAccount') return undefined
  const account = createReader(root, path)
  const { namespace, name } = nameIn(account, true)
  return account.bool('automountServiceAccountToken') === false ? `${namespace}/${name}` : undefined
}

function nameIn(reader: StructReader, isNamespaced: boolean): { name: string; namespace: string } {
  const metadata = reader.struct('metadata')
  const namespace = isNamespaced ? metadata?.text('namespace') || 'default' : ''
  return { name: metadata?.text('name') ?? '', namespace }
}

function readRole(object: KubernetesObject, kind: AccessRole['kind'], reader: StructReader): AccessRole {
  const rules = reader.items('rules').map(({ node, path }) => {
    const rule = createReader(node, path)
    return { path, apiGroups: rule.texts('apiGroups'), resources: rule.texts('resources'), verbs: rule.texts('verbs') }
  })
  return { kind, object, ...nameIn(reader, kind === 'Role'), rules }
}

function readBinding(object: KubernetesObject, kind: AccessBinding['kind'], reader: StructReader): AccessBinding {
  const bindingName = nameIn(reader, kind === 'RoleBinding')
  const role = reader.struct('roleRef')
  const subjects = reader.items('subjects').map(({ node, path }) => createReader(node, path))
  const accounts = subjects.flatMap(subject => {
    const isAccount = subject.text('kind') === 'ServiceAccount'
    return isAccount ? [`${subject.text('namespace') || bindingName.namespace}/${subject.text('name')}`] : []
  })
  return {
    kind,
    object,
    ...bindingName,
    role: { kind: role?.text('kind') ?? '', name: role?.text('name') ?? '' },
    serviceAccounts: accounts,
    users: subjects.filter(subject => subject.text('kind') === 'User').map(subject => subject.text('name')),
  }
}
