import { groupBy } from '../../../objects/group-by.ts'
import { releaseOf, sharedFolders } from '../../../workloads/release.ts'
import { hasHole } from '../../../yaml/hole.ts'
import { memoize, memoizeByObject } from '../../../yaml/memoize.ts'
import type { EffectiveRule } from '../aggregate.ts'
import type { PlacedBinding, PlacedRole } from '../model.ts'
import type { MatchedSubject, RbacIndex } from '../rbac-index.ts'
import { codeOfName } from '../templated.ts'
import { type Escalating, type Escalation, escalatingIn, hasTrait } from './escalations.ts'
import { EVERYBODY, isDefaultAccount, isTrusted } from './trust.ts'

/** A subject that has an escalation. */
export interface EscalatingGrant extends MatchedSubject {
  /** Why a reviewer would stop it. `shared` subjects have rules of their own, which report the binding. */
  danger?: 'everywhere' | 'stronger' | 'isolation' | 'shared' | undefined
  /** The service accounts that it leads to, in words. */
  stronger?: string
}

const inAllRules = memoizeByObject((rules: readonly EffectiveRule[]) => escalatingIn(rules.map(({ rule }) => rule)))
const inOwnRules = memoizeByObject((rules: readonly EffectiveRule[]) => inAllRules(rules.filter(({ from }) => !from)))

/** What files add to a default role is left out, because it is reported where they add it. */
export function escalatingThrough(binding: PlacedBinding, index: RbacIndex): Escalating[] {
  if (hasHole(binding.model.roleRef.name)) return []
  const { rules, isDefault } = index.roleOf(binding)
  return (isDefault ? inOwnRules : inAllRules)(rules).filter(({ escalation }) => canGrant(binding, escalation))
}

const canGrant = ({ namespace }: PlacedBinding, escalation: Escalation): boolean =>
  namespace === '' || !hasTrait(escalation, 'cluster')

/** Projects repeat the names of roles, so bindings in the same file or chart come first. */
export function nearestBindings(role: PlacedRole, index: RbacIndex): readonly PlacedBinding[] {
  const all = index.bindingsOf(role)
  const code = codeOfName(role.object, 'metadata')
  return (
    byOrigin(all).get(code ?? releaseOf(role.object.uri)) ??
    (code === undefined ? withoutThoseOfOthers(all, role, index) : [])
  )
}

const MOST_NAMESAKES = 10

/** Leaves out bindings that share more folders with another role of that name, where the same danger is reported. */
function withoutThoseOfOthers(
  all: readonly PlacedBinding[],
  role: PlacedRole,
  index: RbacIndex,
): readonly PlacedBinding[] {
  const namesakes = rolesByTitle(index).get(role.title) ?? []
  if (namesakes.length < 2 || namesakes.length > MOST_NAMESAKES || role.model.partial) return all
  const [strongest] = escalatingIn(role.model.rules)
  const rivals = namesakes.filter(({ model }) =>
    escalatingIn(model.rules).some(one => one.escalation === strongest?.escalation),
  )
  return all.filter(({ object: { uri } }) =>
    rivals.every(other => sharedFolders(uri, other.object.uri) <= sharedFolders(uri, role.object.uri)),
  )
}

const rolesByTitle = memoizeByObject(({ roles }: RbacIndex) =>
  groupBy(
    roles.filter(({ model }) => !model.partial),
    ({ title }) => title,
  ),
)

const byOrigin = memoizeByObject((bindings: readonly PlacedBinding[]) =>
  groupBy(bindings, ({ object }) => codeOfName(object, 'roleRef') ?? releaseOf(object.uri)),
)

/** The most dangerous grant of an escalation by some bindings. It is cached, because many roles can share them. */
export const worstGrant = memoizeByObject((index: RbacIndex) =>
  memoizeByObject((bindings: readonly PlacedBinding[]) =>
    memoize((escalation: Escalation): EscalatingGrant | undefined => {
      const grants = bindings
        .filter(binding => canGrant(binding, escalation))
        .flatMap(binding => binding.model.subjects.map(subject => judge({ binding, subject }, escalation, index)))
        .filter(({ subject }) => subject.name !== '')
      return grants.find(isDangerous) ?? grants[0]
    }),
  ),
)

export const isDangerous = (grant?: EscalatingGrant): boolean =>
  grant?.danger !== undefined && grant.danger !== 'shared'

/** The service accounts of one namespace usually belong to one application. */
export function isOwnAccount({ binding, subject: { kind, namespace } }: MatchedSubject): boolean {
  const own = binding.model.metadata.namespace
  return kind === 'ServiceAccount' && (namespace === '' || own === '' || namespace === own || hasHole(namespace + own))
}

function judge(grant: MatchedSubject, escalation: Escalation, index: RbacIndex): EscalatingGrant {
  const { binding, subject } = grant
  // The rules for shared subjects cannot see a role whose name a template fills in.
  const shared: EscalatingGrant = hasHole(binding.model.roleRef.name) ? grant : { ...grant, danger: 'shared' }
  if (EVERYBODY.has(`${subject.kind} ${subject.name}`)) return shared
  if (isTrusted(grant, escalation, index)) return grant
  if (isDefaultAccount(subject)) return shared
  const isAccount = subject.kind === 'ServiceAccount'
  if (binding.namespace === '')
    return isAccount && !hasTrait(escalation, 'rare') ? grant : { ...grant, danger: 'everywhere' }
  const { namespace } = binding.model.metadata
  if (isOwnAccount(grant)) return grant
  const stronger = hasTrait(escalation, 'accounts') && strongAccounts(index).get(namespace)
  if (stronger) return { ...grant, danger: 'stronger', stronger }
  if (isAccount || !hasTrait(escalation, 'isolation')) return grant
  // A team that deploys to a namespace usually also writes its policies, as "edit" allows.
  const all = escalatingThrough(binding, index)
  const isOwn = all.some(one => hasTrait(one.escalation, 'routine')) && hasTrait(escalation, 'edit')
  const isListed = all.some(one => one.escalation === escalation && one.resource !== '*')
  return isListed && !isOwn ? { ...grant, danger: 'isolation' } : grant
}

/** For each namespace, a service account in it that has an escalation in the whole cluster. */
const strongAccounts = memoizeByObject((index: RbacIndex): ReadonlyMap<string, string> => {
  const accounts = index.bindings
    .filter(binding => binding.namespace === '' && escalatingThrough(binding, index).length > 0)
    .flatMap(({ model }) => model.subjects)
    // Files often say "default" for a namespace that is replaced when they are installed.
    .filter(
      ({ kind, namespace }) => kind === 'ServiceAccount' && !['', 'default'].includes(namespace) && !hasHole(namespace),
    )
  return new Map(accounts.map(({ namespace, name }) => [namespace, name])).set('kube-system', "Kubernetes' controllers")
})
