/** The steps that lead to a service account, user or group: pods, tokens and impersonation. */

import { mayBeInGap } from '../../../../cluster/gap.ts'
import { parseServiceAccountUser } from '../../../../kubernetes/identities.ts'
import { ENFORCED_LEVEL, forbidsPrivilegedPods } from '../../../../kubernetes/pod-security.ts'
import { formatNamespaceName } from '../../../shared/quoting.ts'
import { MASTERS } from '../../evaluate/decide.ts'
import { GOAL, toEntranceKey } from './entrances.ts'
import { type HeldPermission, isHeldEverywhere } from './held-permissions.ts'
import { listNamedCreations } from './named-creations.ts'
import { createStep, listHeldNames, type Step, type StepContext, type StepLister, UNSEEN } from './step.ts'

/** Any account may have a path if its binding is in a source that was not read, or if a template names it. */
function listUnknownAccountSteps(held: HeldPermission, { cluster }: StepContext): Step[] {
  const templated = 'use an account that a template fills in'
  return [
    ...Array.from(new Set([held.namespace, '']), namespace =>
      createStep(
        [held],
        toEntranceKey('templated account', namespace),
        account => `use ${account}, which a template fills in`,
        templated,
      ),
    ),
    ...(mayBeInGap(cluster, ['ClusterRoleBinding'], held.namespace)
      ? [createStep([held], GOAL, () => UNSEEN.account, UNSEEN.account)]
      : []),
  ]
}

function listPrivilegedPodSteps(held: HeldPermission, { cluster, find }: StepContext): Step[] {
  const { namespace } = held
  const possibility = 'reach a node with a privileged pod'
  const toStep = (cause: string, ...further: HeldPermission[]) => [
    createStep([held, ...further], GOAL, () => `${possibility}${cause}`, possibility),
  ]
  if (namespace === '') return toStep('')
  if (!forbidsPrivilegedPods(cluster.namespaceLabels(namespace).get(ENFORCED_LEVEL)))
    return toStep(`, because no file enforces Pod Security in ${formatNamespaceName(namespace)}`)
  const [relabel] = ['namespaces', 'namespaces/status'].flatMap(resource =>
    find({ group: '', resource, verbs: ['update', 'patch'], name: namespace }, namespace),
  )
  return relabel ? toStep(`, after turning off Pod Security in ${formatNamespaceName(namespace)}`, relabel) : []
}

/** A pod can name any account of its namespace, and can mount the token whatever the account says. */
export const listWorkloadSteps: StepLister = (held, _, context) => {
  const { namespace, resource } = held
  const anyAccount = toEntranceKey('account', namespace)
  const steps =
    held.verb === 'create'
      ? [createStep([held], anyAccount, account => `run a pod as ${account}`)]
      : [
          ...listHeldNames(held).map(name =>
            createStep(
              [held],
              toEntranceKey(`workload ${resource}`, namespace, name),
              (account, workload) => `run ${workload} as ${account}`,
            ),
          ),
          createStep([held], anyAccount, account => `${UNSEEN.workload}, and run it as ${account}`, UNSEEN.workload),
        ]
  return [...steps, ...listPrivilegedPodSteps(held, context), ...listUnknownAccountSteps(held, context)]
}

export const listPodSteps: StepLister = (held, { step }, context) => {
  const { namespace, resource } = held
  const isAttach = step?.uncertainResources?.includes(resource)
  const what = isAttach ? 'send input to' : step?.what
  const useToken = (account: string, workload: string) => `${what} ${workload}, which has the token of ${account}`
  // The name of a node, or of a Deployment's pod, is only known in the cluster.
  const names = listHeldNames(held)
  const isByNode = resource.startsWith('nodes/')
  const podNames = isByNode ? names.filter(name => name === '') : names
  const workloadNames = podNames.flatMap(name => Array.from(name.matchAll(/-/g), ({ index }) => name.slice(0, index)))
  const unnamed = 'use a pod whose name or node the files do not show'
  const node = 'reach a node through a pod that has access to it'
  const toPod = (name: string, possibility?: string) =>
    createStep([held], toEntranceKey('pod', namespace, name), useToken, possibility)
  return [
    ...podNames.map(name => toPod(name, isAttach ? 'send input to a running container' : undefined)),
    ...(isByNode ? [toPod('', unnamed)] : []),
    ...workloadNames.map(name => createStep([held], toEntranceKey('pod of', namespace, name), useToken, unnamed)),
    createStep(
      [held],
      toEntranceKey('unseen pod', namespace),
      account => `use a pod that runs as ${account}`,
      UNSEEN.pod,
    ),
    createStep(
      [held],
      toEntranceKey('pod with node access', namespace),
      (_, pod) => `reach a node through ${pod}`,
      node,
    ),
    ...(step?.canBePrivileged ? listPrivilegedPodSteps(held, context) : []),
    ...listUnknownAccountSteps(held, context),
  ]
}

export const listAccountSteps: StepLister = (held, { step }, context) => [
  ...listHeldNames(held).map(name =>
    createStep([held], toEntranceKey('account', held.namespace, name), account => `${step?.what} ${account}`),
  ),
  ...listUnknownAccountSteps(held, context),
]

/** The token controller fills a new Secret with the token of the account that it names. */
export const listSecretSteps: StepLister = (held, _, context) => {
  const { namespace } = held
  const names = listHeldNames(held)
  const isForAll = names.includes('')
  const create = context.find({ group: '', resource: 'secrets', verbs: ['create'], name: '' }, namespace)
  const ifNew = 'create a token Secret, unless a Secret already has the name'
  const createAndRead = (account: string) => `create and read a Secret with the token of ${account}`
  const readUnseen = (account: string) => `read a token of ${account}, if a Secret has one`
  return [
    ...names.map(name =>
      createStep(
        [held],
        toEntranceKey('token Secret', namespace, name),
        (account, secret) => `read the token of ${account} in ${secret}`,
      ),
    ),
    ...create.map(further =>
      createStep(
        [held, further],
        toEntranceKey('account', namespace || further.namespace),
        createAndRead,
        isForAll ? undefined : ifNew,
      ),
    ),
    ...listNamedCreations(context, '', 'secrets', namespace).map(applied =>
      createStep(
        [applied.create, applied.patch],
        toEntranceKey('account', applied.create.namespace),
        createAndRead,
        ifNew,
      ),
    ),
    ...(isForAll ? [createStep([held], toEntranceKey('account', namespace), readUnseen, UNSEEN.secret)] : []),
    ...listUnknownAccountSteps(held, context),
  ]
}

/**
 * kube-apiserver only accepts an impersonated group together with a user or an account. For the user name of an account,
 * it checks the resource serviceaccounts.
 */
export const listImpersonationSteps: StepLister = (held, { target, needs = [] }, { find }) => {
  const [user] = needs.flatMap(resource =>
    find({ group: '', resource, verbs: [held.verb] }).filter(each => resource !== 'users' || isHeldEverywhere(each)),
  )
  if (needs.length > 0 && !user) return []
  const permissions = user ? ([held, user] as const) : ([held] as const)
  const names = listHeldNames(held).filter(name => target === 'Group' || !parseServiceAccountUser(name))
  return names.map(name => {
    if (target === 'Group' && ['', MASTERS].includes(name))
      return createStep(permissions, GOAL, () => `act as Group ${MASTERS}`)
    const to = name === '' ? toEntranceKey('any user') : toEntranceKey('identity', '', `${target} ${name}`)
    return createStep(permissions, to, identity => `act as ${identity}`)
  })
}
