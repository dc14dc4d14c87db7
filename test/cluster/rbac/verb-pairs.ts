import type { RbacObject, Scenario } from './scenario.ts'

const VERBS = [
  ...['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection'],
  ...['bind', 'escalate', 'impersonate'],
]

const grant = (verb: string): RbacObject[] => [
  { kind: 'ClusterRole', metadata: { name: verb }, rules: [{ apiGroups: [''], resources: ['pods'], verbs: [verb] }] },
  {
    kind: 'ClusterRoleBinding',
    metadata: { name: verb },
    roleRef: { kind: 'ClusterRole', name: verb },
    subjects: [{ kind: 'User', name: `only-${verb}` }],
  },
]

/** Each user has one verb, and asks for each verb. Random scenarios only use some of them. */
export const VERB_PAIRS: Scenario = {
  objects: VERBS.flatMap(grant),
  requests: VERBS.flatMap(granted =>
    VERBS.map(verb => ({ user: `only-${granted}`, verb, resource: 'pods', namespace: 'shop' })),
  ),
}
