/** Follows the commands that select a cluster, or that create one for a test. */

import { parseArguments } from './flags.ts'
import { createsCluster, type HelmCall, type Run } from './programs.ts'
import type { Scope } from './scope.ts'
import { isKnown } from './symbols.ts'

/** Whether a command in the branches `inner` always follows one in the branches `outer`. */
const isWithin = (inner: Scope['guards'], outer: Scope['guards']): boolean =>
  outer.every(({ fork, arm }) => fork.isExpected || inner.some(each => each.fork.key === fork.key && each.arm === arm))

/** A test of an argument, a variable or an input, unlike one for whether the cluster already exists. */
const DEPENDS_ON_CALLER = /<(?:[${]|inputs\.)/

export function noteTestCluster(isCreated: boolean, run: Run, { guards }: Scope): void {
  run.createsCluster ||= isCreated
  run.testClusterUses.push(guards.filter(({ fork }) => DEPENDS_ON_CALLER.test(fork.key)))
}

export function noteCluster(program: string, words: readonly string[], run: Run, scope: Scope): void {
  const at = program === 'kubectx' ? 0 : words.indexOf('use-context') + 1
  const name = program === 'kubectx' || at > 0 ? scope.symbols.withDefaults(words[at] ?? '-') : undefined
  if (name !== undefined) run.context = { name, guards: scope.guards, kubeconfig: scope.get('KUBECONFIG') }
  // The tools of clouds also switch the context.
  if (name === '-' || words.some(word => /^(?:update-kubeconfig|get-credentials)$/.test(word))) run.context = undefined
  const creates = createsCluster(program, words)
  if (creates || /^(?:kind|k3d|minikube)(?:-|$)/.test(name ?? program)) noteTestCluster(creates, run, scope)
}

/** The context and the kubeconfig of a helm command without flags for them. */
export function readKubeContext({ context }: Run, scope: Scope): Pick<HelmCall, 'context' | 'kubeconfig'> {
  const kubeconfig = scope.get('KUBECONFIG')
  const isCurrent = context && context.kubeconfig === kubeconfig && isWithin(scope.guards, context.guards)
  return { context: scope.get('HELM_KUBECONTEXT') || (isCurrent ? context.name : undefined), kubeconfig }
}

/** One kubeconfig can have any of the named contexts. So only several different ones stand for clusters. */
export function assignKubeconfigs({ calls, symbols }: Run): void {
  const names = calls.map(({ words, kubeconfig }) => {
    const flag = parseArguments(words, symbols).flags.findLast(({ name }) => name === 'kubeconfig')
    const path = symbols.withDefaults(flag?.addedBy ?? flag?.value ?? kubeconfig ?? '')
    const name = /[^/]*$/.exec(path.replace(/\/(?:kube)?config$|\.(?:ya?ml|conf\w*|kubeconfig)$/, ''))?.[0] ?? ''
    return /^\w/.test(name) && isKnown(name) ? name : undefined
  })
  if (new Set(names.filter(Boolean)).size > 1) for (const [at, call] of calls.entries()) call.context ??= names[at]
}

/** A script that only creates a cluster if its caller asks for one also installs its releases in others. */
export const isOnlyForTestCluster = ({ calls, testClusterUses }: Run): boolean =>
  calls.every(call => testClusterUses.some(guards => isWithin(call.guards, guards)))
