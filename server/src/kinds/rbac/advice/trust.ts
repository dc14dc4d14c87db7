import { isInAnyChart } from '../../../workloads/release.ts'
import { hasHole } from '../../../yaml/hole.ts'
import { memoizeByObject } from '../../../yaml/memoize.ts'
import type { EffectiveRule } from '../aggregate.ts'
import type { PlacedBinding, PolicyRule, Subject } from '../model.ts'
import type { RbacIndex } from '../rbac-index.ts'

/** The subjects that include everyone, by kind and name. */
export const EVERYBODY: ReadonlyMap<string, 'anonymous' | 'authenticated' | 'accounts'> = new Map([
  ['User system:anonymous', 'anonymous'],
  ['Group system:unauthenticated', 'anonymous'],
  ['Group system:authenticated', 'authenticated'],
  ['Group system:serviceaccounts', 'accounts'],
])

export const isDefaultAccount = ({ kind, name }: Subject): boolean => kind === 'ServiceAccount' && name === 'default'

/** Names of people who run the cluster, and of its own components. "shop-admins" only run a shop. */
const ADMINISTRATORS = [
  /(?:^|:|cluster|k8s|kubernetes|sys|infra)[-_]?admin(?:istrator)?s?\b/i,
  /\b(?:sres?|ops|platform|break-?glass)\b/i,
  /^(?:system:(?!serviceaccount|nodes$|bootstrap)|eks:|kube-apiserver)|controller(?:-manager)?$/,
]

const READERS = /\b(?:view(?:ers?)?|read(?:ers?|-?only)?)\b/i

/** The domain of an address says nothing about the person. */
function isAdministrator({ name }: Subject): boolean {
  const [local = ''] = name.split('@')
  return !READERS.test(local) && ADMINISTRATORS.some(names => names.test(local))
}

/** Whether a subject probably has strong permissions by design. Files do not state this, so it only lowers severities. */
export function isTrusted(subject: Subject, binding: PlacedBinding, index: RbacIndex): boolean {
  if (hasHole(subject.kind + subject.name)) return true
  if (subject.kind !== 'ServiceAccount') return isAdministrator(subject)
  return isTailored(subject, binding) || controllersIn(index).has(accountKey(subject, binding))
}

/** Released software brings a role for what it does. Taking cluster-admin instead shows no such care, unless it installs other software. */
const isTailored = ({ name }: Subject, { object, model: { metadata, roleRef } }: PlacedBinding): boolean =>
  (roleRef.name !== 'cluster-admin' || /(?:operator|controller(?:-manager)?)$/.test(name)) &&
  (/\bcsi\b/.test(name) ||
    isInAnyChart(object.uri) ||
    metadata.labels.has('helm.sh/chart') ||
    metadata.labels.has('app.kubernetes.io/version'))

/** The bindings of one account often leave its namespace to kubectl or kustomize, so a name of its own has to be enough. */
const accountKey = (subject: Subject, { namespace }: PlacedBinding): string =>
  isDefaultAccount(subject) ? `${subject.namespace || namespace}/default` : subject.name

const controllersIn = memoizeByObject(
  (index: RbacIndex): ReadonlySet<string> =>
    new Set(
      index.bindings.flatMap(binding => {
        const { isDefault, rules } = index.roleOf(binding)
        return !isDefault && isControllerRole(rules) ? binding.model.subjects.map(one => accountKey(one, binding)) : []
      }),
    ),
)

const isControllerRole = memoizeByObject((rules: readonly EffectiveRule[]) =>
  rules.some(({ rule }) => reconciles(rule)),
)

/** Controllers elect a leader, record events and write the status of objects. */
const reconciles = ({ resources, verbs }: PolicyRule): boolean =>
  verbs.some(verb => ['create', 'update', 'patch', '*'].includes(verb)) &&
  resources.some(item => /^(?:leases|events)$|\/(?:status|finalizers)$/.test(item))
