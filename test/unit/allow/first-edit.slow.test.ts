/** For each layout of an account's roles, the first edit of `allow` has no danger beyond that of the request. */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { stringify } from 'yaml'
import { type AllowEdit, openWorkspace, type PermissionChange, type SourceText } from '../../../server/src/index.ts'

interface Permission {
  verb: string
  apiGroup: string
  resource: string
  name?: string
  namespace: string
}

const PERMISSIONS: readonly Permission[] = [
  { verb: 'list', apiGroup: '', resource: 'secrets', namespace: 'shop' },
  { verb: 'get', apiGroup: '', resource: 'secrets', name: 'db', namespace: 'shop' },
  { verb: 'create', apiGroup: '', resource: 'pods', namespace: 'shop' },
  { verb: 'update', apiGroup: '', resource: 'endpoints', name: 'web', namespace: 'shop' },
  { verb: 'delete', apiGroup: '', resource: 'persistentvolumeclaims', namespace: 'shop' },
  { verb: 'delete', apiGroup: '', resource: 'namespaces', namespace: '' },
]

/** What a role has: it can be missing, or have rules for another resource or for the requested one. */
const CONTENTS = ['missing', 'other', 'same'] as const

type Content = (typeof CONTENTS)[number]

interface Layout {
  /** The account's Role, a ClusterRole with a RoleBinding, and a ClusterRole with a ClusterRoleBinding. */
  own: Content
  local: Content
  wide: Content
  /** Whether another account also has the ClusterRoles. */
  isShared: boolean
}

const LAYOUTS = CONTENTS.flatMap(own =>
  (['missing', 'same'] as const).flatMap(local =>
    CONTENTS.flatMap(wide => [false, true].map((isShared): Layout => ({ own, local, wide, isShared }))),
  ),
).filter(({ local, wide, isShared }) => !isShared || local !== 'missing' || wide !== 'missing')

/** A wider role has more verbs on the resource, so that the usual ranking would prefer it. */
const ROLES = [
  { name: 'own', kind: 'Role', bindingKind: 'RoleBinding', verbCount: 1 },
  { name: 'local', kind: 'ClusterRole', bindingKind: 'RoleBinding', verbCount: 2 },
  { name: 'wide', kind: 'ClusterRole', bindingKind: 'ClusterRoleBinding', verbCount: 3 },
] as const

function writeFiles(layout: Layout, { verb, apiGroup, resource }: Permission): SourceText[] {
  const otherVerbs = ['update', 'get', 'create', 'delete'].filter(other => other !== verb)
  const header = (kind: string, name: string) => ({
    apiVersion: kind === 'ServiceAccount' ? 'v1' : 'rbac.authorization.k8s.io/v1',
    kind,
    metadata: kind.startsWith('Cluster') ? { name } : { name, namespace: 'shop' },
  })
  const existingRoles = ROLES.filter(({ name }) => layout[name] !== 'missing')
  const rolesAndBindings = existingRoles.flatMap(({ name, kind, bindingKind, verbCount }) => {
    const rule =
      layout[name] === 'same'
        ? { apiGroups: [apiGroup], resources: [resource], verbs: otherVerbs.slice(0, verbCount) }
        : { apiGroups: [''], resources: ['configmaps'], verbs: ['get'] }
    const accounts = layout.isShared && kind === 'ClusterRole' ? ['web', 'job'] : ['web']
    const subjects = accounts.map(account => ({ kind: 'ServiceAccount', name: account, namespace: 'shop' }))
    return [
      { ...header(kind, name), rules: [rule] },
      { ...header(bindingKind, name), roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind, name }, subjects },
    ]
  })
  const objects = [header('ServiceAccount', 'web'), header('ServiceAccount', 'job'), ...rolesAndBindings]
  return [{ uri: 'rbac.yaml', text: objects.map(object => stringify(object)).join('---\n') }]
}

function listDangers(files: readonly SourceText[], edit: AllowEdit): PermissionChange[] {
  const edited = edit.files.reduce((workspace, { uri, text }) => workspace.withFile(uri, text), openWorkspace(files))
  return edited.diff(files).permissions.filter(({ danger }) => danger !== undefined)
}

const identifyDanger = ({ danger, subject, namespace }: PermissionChange) =>
  `${subject.name} in "${namespace}": ${danger}`

describe.each(PERMISSIONS)('$verb $resource', permission => {
  test.each(LAYOUTS)('own: $own, local: $local, wide: $wide, shared: $isShared', layout => {
    const files = writeFiles(layout, permission)
    const request = { ...permission, user: 'system:serviceaccount:shop:web' }
    const { edits } = openWorkspace(files).allow(request)
    const [exactEdit] = openWorkspace(files).allow(request, { exact: true }).edits
    const [firstEdit] = edits
    assert.ok(firstEdit && exactEdit)

    const ownDangers = listDangers(files, exactEdit).map(identifyDanger)
    for (const danger of listDangers(files, firstEdit)) {
      assert.equal(danger.subject.name, 'web')
      assert.equal(danger.namespace, permission.namespace)
      assert.ok(ownDangers.includes(identifyDanger(danger)), firstEdit.title)
    }
    for (const edit of edits) assert.equal(edit.dangers.length > 0, listDangers(files, edit).length > 0, edit.title)
    if (layout.wide === 'same' && !layout.isShared)
      assert.ok(edits.some(({ title }) => title.includes('ClusterRole wide')))
    if (permission.verb === 'list') assert.match(firstEdit.title, /list and watch/)
  })
})
