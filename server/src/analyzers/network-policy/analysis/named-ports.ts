import type { ContainerPort } from '../../../cluster/workload.ts'
import { portNameProblem } from '../../../kubernetes/names.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { NetworkPolicyRule, PolicyPort } from '../model/model.ts'
import { allPolicyRules } from '../model/parts.ts'
import type { PolicyInCluster } from './pod-policies.ts'
import { destinationsOfRule, selectsWholeNamespace } from './selected-pods.ts'

interface NamedPort {
  port: PolicyPort
  name: string
  /** All port names of its rule. */
  listed: ReadonlySet<string>
  /** All container ports that the name may refer to. */
  ports: ContainerPort[]
  /** See selectsWholeNamespace. */
  wide: boolean
}

/** Named ports of rules whose pods are in the files. */
export const listNamedPorts = (context: PolicyInCluster): NamedPort[] =>
  allPolicyRules(context.policy).flatMap(rule => listNamedPortsOfRule(rule, context))

/**
 * Lists a rule's named ports, such as `port: http`, each with the container ports that it may refer to. Empty unless
 * the destination pods are fully known.
 */
export function listNamedPortsOfRule(rule: NetworkPolicyRule, context: PolicyInCluster): NamedPort[] {
  // A policy without a name is a stub that a program completes, usually including its selector and the pods' ports.
  if (context.policy.metadata.name === '') return []
  const namedPorts = rule.ports.flatMap(port =>
    typeof port.port === 'string' && isPortName(port.port) ? [{ port, name: port.port }] : [],
  )
  if (namedPorts.length === 0 || rule.incomplete || context.policy.podSelector.incomplete) return []
  const pods = destinationsOfRule(rule, context)
  if (pods.length === 0 || pods.some(({ incomplete }) => incomplete)) return []
  const ports = pods.flatMap(pod => pod.ports)
  const isForWholeNamespace = selectsWholeNamespace(rule, context)
  const namesInRule = new Set(namedPorts.map(({ name }) => name))
  return namedPorts.map(namedPort => ({ ...namedPort, listed: namesInRule, ports, wide: isForWholeNamespace }))
}

/** Other rules report names that kube-apiserver rejects. */
export const isPortName = (text: string): boolean => !hasPlaceholder(text) && portNameProblem(text) === undefined
