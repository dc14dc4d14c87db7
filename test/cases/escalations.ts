/**
 * Requests that write roles and bindings, with the responses of kube-apiserver 1.34. The cluster tests verify these
 * responses.
 */
import type { GrantedRule } from '../../server/src/api/request.ts'

const RBAC = 'rbac.authorization.k8s.io'

/** "get,list pods,pods/log GROUP NAME", or "get /healthz". The group "-" is the core group, and the name "-" is "". */
function parseRule(text: string): GrantedRule {
  const [verbs = [], targets = [], groups = ['-'], names] = text.split(' ').map(list => list.split(','))
  const read = (list: string[]) => list.map(word => (word === '-' ? '' : word))
  if (targets[0]?.startsWith('/')) return { verbs, nonResourceURLs: targets }
  return { verbs, resources: targets, apiGroups: read(groups), ...(names && { resourceNames: read(names) }) }
}

const object = (kind: string, name: string, fields: object) => ({
  apiVersion: `${RBAC}/v1`,
  kind,
  metadata: { name, ...(!kind.startsWith('Cluster') && { namespace: 'shop' }) },
  ...fields,
})
const role = (kind: string, ...rules: string[]) => object(kind, 'new', { rules: rules.map(parseRule) })
const binding = (kind: string, roleName: string, name = 'new', user = 'ada') =>
  object(kind, name, {
    roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: roleName },
    subjects: [{ kind: 'User', name: user }],
  })
const aggregated = object('ClusterRole', 'new', {
  aggregationRule: { clusterRoleSelectors: [{ matchLabels: { a: 'b' } }] },
})

type Row = [held: string[], scope: 'shop' | 'cluster', written: object, allowed: boolean]

const ROWS: Row[] = [
  [['get pods', 'list pods'], 'shop', role('Role', 'get,list pods'), true],
  [['get pods'], 'shop', role('Role', 'get,list pods'), false],
  [['get pods'], 'shop', role('ClusterRole', 'get pods'), false],
  [['get pods'], 'cluster', role('ClusterRole', 'get pods'), true],
  [['get,list,watch,create,update,patch,delete,deletecollection pods'], 'shop', role('Role', '* pods'), false],
  [['* * *'], 'shop', role('Role', '* pods,*/scale apps'), true],
  [['get */scale apps'], 'shop', role('Role', 'get deployments/scale apps'), true],
  [['get pods'], 'shop', role('Role', 'get pods/log'), false],
  [['get pods - web'], 'shop', role('Role', 'get pods - web'), true],
  [['get pods - web'], 'shop', role('Role', 'get pods'), false],
  [['get pods - -'], 'shop', role('Role', 'get pods'), false],
  [['get /logs/*'], 'cluster', role('ClusterRole', 'get /logs/a,/healthz'), true],
  [['get /logs/a'], 'cluster', role('ClusterRole', 'get /logs/*'), false],
  [[`escalate roles ${RBAC}`], 'shop', role('Role', 'get secrets'), true],
  [[`escalate roles ${RBAC} new`], 'shop', role('Role', 'get secrets'), false],
  [[`bind roles ${RBAC}`], 'shop', role('Role', 'get secrets'), false],
  [['get * *'], 'cluster', aggregated, false],
  [[`escalate clusterroles ${RBAC}`], 'cluster', aggregated, true],
  [['get pods'], 'shop', binding('RoleBinding', 'view'), false],
  [['get,list,watch * *'], 'shop', binding('RoleBinding', 'view'), true],
  [['get,list,watch * *'], 'shop', binding('ClusterRoleBinding', 'view'), false],
  [[`bind clusterroles ${RBAC} view`], 'shop', binding('RoleBinding', 'view'), true],
  [[`bind clusterroles ${RBAC} view`], 'shop', binding('RoleBinding', 'edit'), false],
  [[`bind clusterroles ${RBAC} view`], 'shop', binding('ClusterRoleBinding', 'view'), false],
  [[`escalate * ${RBAC}`], 'cluster', binding('ClusterRoleBinding', 'cluster-admin'), false],
]

/** Each user can create roles and bindings everywhere, and has the rules of the row. */
export const ESCALATIONS = ROWS.map(([held, scope, written, allowed], i) => {
  const user = `user-${i}`
  const objects = [
    object('ClusterRole', `${user}-writes`, { rules: [parseRule(`create * ${RBAC}`)] }),
    binding('ClusterRoleBinding', `${user}-writes`, `${user}-writes`, user),
    object('ClusterRole', user, { rules: held.map(parseRule) }),
    binding(scope === 'shop' ? 'RoleBinding' : 'ClusterRoleBinding', user, user, user),
  ]
  const text = objects.map(one => JSON.stringify(one)).join('\n---\n')
  return { title: `${user} with ${held.join('; ')} in ${scope}`, user, text, written: JSON.stringify(written), allowed }
})
