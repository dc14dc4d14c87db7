/**
 * The possible steps that create a new login. They are not in `escalations.json`, whose rows are also warnings and dangers,
 * because they only work in some clusters.
 */

import { memoizeByObject } from '../../../../base/memoize.ts'
import { canBecomeText } from '../../../../yaml/placeholder.ts'
import type { EffectiveRule } from '../../evaluate/aggregate.ts'
import type { Grant } from '../grants/grants.ts'
import { mayUseAwsAuth } from './eks-signs.ts'
import { GOAL } from './entrances.ts'
import { EACH_NAMESPACE, type HeldPermission, hasVerbOn, toHeldPermission } from './held-permissions.ts'
import { createStep, type Step, type StepContext } from './step.ts'

interface Need {
  group: string
  resource: string
  verbs: readonly string[]
  /** A rule with resourceNames must have one of these. */
  names?: readonly string[]
}

interface Login {
  /** "" if the resources are cluster-scoped. */
  namespace: string
  needs: readonly Need[]
  what: string
  isAvailable?(context: StepContext): boolean
}

const CHANGE = ['update', 'patch']
const CERTIFICATES = 'certificates.k8s.io'
const CONFIG_MAPS = { group: '', resource: 'configmaps' }

const KUBELET_SIGNER = {
  group: CERTIFICATES,
  resource: 'signers',
  names: ['kubernetes.io/*', 'kubernetes.io/kube-apiserver-client-kubelet'],
}

const AWS_AUTH = {
  namespace: 'kube-system',
  what: 'join system:masters through the ConfigMap aws-auth of EKS',
  isAvailable: mayUseAwsAuth,
}

const LOGINS: readonly Login[] = [
  { ...AWS_AUTH, needs: [{ ...CONFIG_MAPS, verbs: CHANGE, names: ['aws-auth'] }] },
  {
    ...AWS_AUTH,
    needs: [
      { ...CONFIG_MAPS, verbs: ['delete'], names: ['aws-auth'] },
      { ...CONFIG_MAPS, verbs: ['create'] },
    ],
  },
  {
    namespace: 'kube-system',
    needs: [{ group: '', resource: 'secrets', verbs: ['create'] }],
    what: 'create a bootstrap token, and log in as a node',
  },
  {
    namespace: '',
    needs: [
      { ...KUBELET_SIGNER, verbs: ['approve'] },
      { group: CERTIFICATES, resource: 'certificatesigningrequests/approval', verbs: CHANGE },
    ],
    what: 'approve a certificate that logs in as a node',
  },
  {
    namespace: '',
    needs: [
      { ...KUBELET_SIGNER, verbs: ['sign'] },
      { group: CERTIFICATES, resource: 'certificatesigningrequests/status', verbs: CHANGE },
    ],
    what: 'sign a certificate that logs in as a node',
  },
]

/** Many identities have the same role. */
const findRule = memoizeByObject((rules: readonly EffectiveRule[]) =>
  memoizeByObject(({ group, resource, verbs, names = [] }: Need) => {
    const hasName = ({ rule: { resourceNames } }: EffectiveRule) =>
      resourceNames.length === 0 || resourceNames.some(entry => names.some(name => canBecomeText(entry, name)))
    return verbs.flatMap(verb => {
      const effective = rules.find(each => hasVerbOn(each.rule, verb, group, resource) && hasName(each))
      return effective ? { effective, verb } : []
    })
  }),
)

const mayApplyIn = (grant: Grant, namespace: string): boolean =>
  grant.namespace === '' ||
  (namespace !== '' && (grant.namespace === EACH_NAMESPACE || canBecomeText(grant.namespace, namespace)))

function findHeld(need: Need, grants: readonly Grant[]): HeldPermission | undefined {
  for (const grant of grants) {
    const [match] = findRule(grant.given.rules)(need)
    if (match) return toHeldPermission(grant, match.effective, match.verb, need.resource)
  }
  return undefined
}

export const listLoginSteps = (context: StepContext): Step[] =>
  LOGINS.flatMap(({ namespace, needs, what, isAvailable }) => {
    const grants = context.grants.filter(grant => mayApplyIn(grant, namespace))
    const [first, ...others] = needs.flatMap(need => findHeld(need, grants) ?? [])
    if (!first || others.length + 1 < needs.length || isAvailable?.(context) === false) return []
    return createStep([first, ...others], GOAL, () => what, what)
  })
