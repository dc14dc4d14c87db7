import { invalidValueError, notSupportedError } from '../../../kubernetes/field-error.ts'
import { portNameProblem } from '../../../kubernetes/names.ts'
import { type SelectorError, validateSelector } from '../../../objects/validate-selector.ts'
import { atKey, atValue, type Place } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { NetworkPolicy, NetworkPolicyRule, PolicyPort } from '../model/model.ts'
import { POLICY_TYPES, PROTOCOLS } from '../model/words.ts'
import type { NetworkPolicyError } from './faults.ts'
import { type PeerValidationOptions, validatePeer } from './validate-peers.ts'

/** ValidateNetworkPolicySpec of pkg/apis/networking/validation/validation.go. */
export function validateNetworkPolicy(
  policy: NetworkPolicy,
  options: PeerValidationOptions,
): (NetworkPolicyError | SelectorError)[] {
  const { selectorValues: values } = options
  return [
    ...validateSelector(policy.podSelector, 'spec.podSelector', { values }),
    ...policy.ingress.flatMap((rule, i) => ruleErrors(rule, `spec.ingress[${i}]`, 'from', options)),
    ...policy.egress.flatMap((rule, i) => ruleErrors(rule, `spec.egress[${i}]`, 'to', options)),
    ...typeErrors(policy),
  ]
}

function ruleErrors(
  rule: NetworkPolicyRule,
  path: string,
  peersKey: string,
  options: PeerValidationOptions,
): (NetworkPolicyError | SelectorError)[] {
  return [
    ...rule.ports.flatMap((port, i) => portErrors(port, `${path}.ports[${i}]`)),
    ...rule.peers.flatMap((peer, i) => validatePeer(peer, `${path}.${peersKey}[${i}]`, options)),
  ]
}

/** More than two types are a single error, even if some are unknown. */
function typeErrors({ path, policyTypes }: NetworkPolicy): NetworkPolicyError[] {
  const at = [...path, 'spec', 'policyTypes']
  if (policyTypes.length > POLICY_TYPES.length) {
    return [{ fault: 'too-many-types', types: policyTypes, type: 'Invalid', path: 'spec.policyTypes', at: atValue(at) }]
  }
  return policyTypes.flatMap((type, i): NetworkPolicyError[] => {
    if (POLICY_TYPES.includes(type) || hasPlaceholder(type)) return []
    const error = notSupportedError(`spec.policyTypes[${i}]`, atValue([...at, i]), type, POLICY_TYPES)
    return [{ fault: 'type-unknown', written: type, ...error }]
  })
}

/** ValidateNetworkPolicyPort; `path` is the field path in messages of kube-apiserver. */
function portErrors(port: PolicyPort, path: string): NetworkPolicyError[] {
  const errors: NetworkPolicyError[] = []
  const { protocol } = port
  if (protocol !== undefined && !PROTOCOLS.includes(protocol) && !hasPlaceholder(protocol)) {
    const at = atValue([...port.path, 'protocol'])
    errors.push({
      fault: 'protocol-unknown',
      protocol,
      ...notSupportedError(`${path}.protocol`, at, protocol, PROTOCOLS),
    })
  }
  return [...errors, ...numberErrors(port, path), ...endPortErrors(port, path)]
}

const IN_RANGE = 'must be between 1 and 65535, inclusive'
const isPortNumber = (port: number): boolean => port >= 1 && port <= 65535

function numberErrors({ port, path: at }: PolicyPort, path: string): NetworkPolicyError[] {
  const place = atValue([...at, 'port'])
  if (typeof port === 'number') {
    return isPortNumber(port)
      ? []
      : [{ fault: 'port-range', port, ...invalidValueError(`${path}.port`, place, port, IN_RANGE) }]
  }
  const problem = port === undefined || hasPlaceholder(port) ? undefined : portNameProblem(port)
  if (port === undefined || problem === undefined) return []
  return [{ fault: 'port-name', port, ...invalidValueError(`${path}.port`, place, port, problem) }]
}

function endPortErrors(port: PolicyPort, path: string): NetworkPolicyError[] {
  const { endPort } = port
  if (endPort === undefined) return []
  const at = [...port.path, 'endPort']
  const error = (
    reason: 'no-port' | 'named-port' | 'below-port' | 'range',
    place: Place,
    detail: string,
    value = endPort,
  ): NetworkPolicyError => ({
    fault: 'end-port',
    port,
    reason,
    ...invalidValueError(`${path}.endPort`, place, value, detail),
  })
  if (port.port === undefined) {
    return port.incomplete ? [] : [error('no-port', atKey(at), 'may not be specified when `port` is not specified')]
  }
  if (typeof port.port === 'string') {
    if (hasPlaceholder(port.port)) return []
    return [error('named-port', atKey(at), 'may not be specified when `port` is non-numeric')]
  }
  if (!isPortNumber(endPort)) return [error('range', atValue(at), IN_RANGE)]
  if (endPort >= port.port) return []
  // The server's message has the value of port, not of endPort.
  return [error('below-port', atValue(at), 'must be greater than or equal to `port`', port.port)]
}
