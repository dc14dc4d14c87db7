/** Follows the commands that select a cluster, or that create one for a test. */

import { parseArguments } from './flags.ts'
import { createsCluster, type HelmCall, type Run } from './programs.ts'
import type { Scope } from './scope.ts'
import { isKnown, type Symbols } from './symbols.ts'

/** Whether a command in the branches `inner` always follows one in the branches `outer`. */
const isWithin = (inner: Scope['guards'], outer: Scope['guards']): boolean =>
  outer.every(({ fork, arm }) => fork.isExpected || inner.some(each => each.fork.key === fork.key && each.arm === arm))

/** A test of an argument, a variable or an input, unlike one for whether the cluster already exists. */
const DEPENDS_ON_CALLER = /<(?:[${]|inputs\.)/

const TEST_CONTEXT = /^(?:kind|k3d|minikube)(?:-|$)/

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
  if (creates || TEST_CONTEXT.test(name ?? program)) noteTestCluster(creates, run, scope)
}

/** The context and the kubeconfig of a helm command without flags for them. */
export function readKubeContext({ context }: Run, scope: Scope): Pick<HelmCall, 'context' | 'kubeconfig'> {
  const kubeconfig = scope.get('KUBECONFIG')
  const isCurrent = context && context.kubeconfig === kubeconfig && isWithin(scope.guards, context.guards)
  return { context: scope.get('HELM_KUBECONTEXT') || (isCurrent ? context.name : undefined), kubeconfig }
}

function nameKubeconfig({ words, kubeconfig }: HelmCall, symbols: Symbols): string | undefined {
  const flag = parseArguments(words, symbols).flags.findLast(({ name }) => name === 'kubeconfig')
  const path = symbols.withDefaults(flag?.addedBy ?? flag?.value ?? kubeconfig ?? '')
  const name = /[^/]*$/.exec(path.replace(/\/(?:kube)?config$|\.(?:ya?ml|conf\w*|kubeconfig)$/, ''))?.[0] ?? ''
  return /^\w/.test(name) && isKnown(name) ? name : undefined
}

/**
 * Two contexts or kubeconfigs can be two users of one cluster. They only stand for clusters if both get the same release.
 * Otherwise it is not known which of their releases are together.
 */
export function assignContexts({ calls, symbols }: Run): void {
  const names = calls.map(call => call.context ?? nameKubeconfig(call, symbols))
  const countNames = (indexes: Iterable<number>) => new Set(Array.from(indexes, at => names[at]).filter(Boolean)).size
  const releases = calls.map(({ words }) => parseArguments(words, symbols).name)
  const areSeveral = countNames(calls.keys()) > 1
  const areClusters = Map.groupBy(calls.keys(), at => releases[at])
    .values()
    .some(indexes => countNames(indexes) > 1)
  for (const [at, call] of calls.entries()) {
    call.context = areClusters ? names[at] : undefined
    if (areSeveral && !areClusters) call.condition ||= `the context ${names[at]}`
  }
}

const namesOtherContext = ({ words }: HelmCall, symbols: Symbols): boolean =>
  parseArguments(words, symbols).flags.some(
    ({ name, value = '' }) => name === 'kube-context' && isKnown(value) && !TEST_CONTEXT.test(value),
  )

/** A script that only creates a cluster if its caller asks for one also installs its releases in others. */
export function isOnlyForTestCluster({ calls, symbols, testClusterUses }: Run): boolean {
  // Both branches can create one, each with its own tool.
  const hasAlternative = ({ fork, arm }: Scope['guards'][number]) =>
    testClusterUses.flat().some(guard => guard.fork.key === fork.key && guard.arm !== arm)
  const uses = testClusterUses.map(guards => guards.filter(guard => !hasAlternative(guard)))
  // A command in another branch of the same choice is usually a further subcommand for that cluster, such as "restart".
  const isInChoice = (call: HelmCall, { fork, arm }: Scope['guards'][number]) =>
    fork.isExpected ||
    call.guards.some(guard => guard.fork.key === fork.key && (guard.arm === arm || !namesOtherContext(call, symbols)))
  return calls.every(call => uses.some(guards => guards.every(guard => isInChoice(call, guard))))
}
