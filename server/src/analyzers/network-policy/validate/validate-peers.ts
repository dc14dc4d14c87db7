import { type Cidr, hasHostBits, isStrictSubnet, parseCidr } from '../../../kubernetes/cidr.ts'
import { forbiddenError, invalidValueError, requiredError } from '../../../kubernetes/field-error.ts'
import { type SelectorError, validateSelector } from '../../../objects/validate-selector.ts'
import { atEntry, atValue, type Place } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { IPBlock, Peer } from '../model/model.ts'
import type { NetworkPolicyError } from './faults.ts'

export interface PeerValidationOptions {
  /** Whether the values of matchExpressions are validated. */
  selectorValues: boolean
  /** StrictIPCIDRValidation. */
  strictCidrs: boolean
  /** Ranges that the object had before the change, which stay valid. */
  oldCidrs: ReadonlySet<string>
}

/** ValidateNetworkPolicyPeer; `path` is the field path in messages of kube-apiserver. */
export function validatePeer(
  peer: Peer,
  path: string,
  options: PeerValidationOptions,
): (NetworkPolicyError | SelectorError)[] {
  const { podSelector, namespaceSelector, ipBlock } = peer
  const { selectorValues: values } = options
  const presentFields = [podSelector, namespaceSelector, ipBlock].filter(part => part !== undefined)
  const errors = [
    ...(podSelector ? validateSelector(podSelector, `${path}.podSelector`, { values }) : []),
    ...(namespaceSelector ? validateSelector(namespaceSelector, `${path}.namespaceSelector`, { values }) : []),
    ...(ipBlock ? blockErrors(ipBlock, `${path}.ipBlock`, options) : []),
  ]
  const at = atEntry(peer.path)
  if (presentFields.length === 0 && !peer.incomplete) {
    return [...errors, { fault: 'peer-empty', peer, ...requiredError(path, at, 'must specify a peer') }]
  }
  if (presentFields.length < 2 || !ipBlock) return errors
  const error = forbiddenError(path, at, 'may not specify both ipBlock and another peer')
  return [...errors, { fault: 'peer-mixed', peer, ...error }]
}

function blockErrors(block: IPBlock, path: string, options: PeerValidationOptions): NetworkPolicyError[] {
  const at = atValue([...block.path, 'cidr'])
  if (block.cidr === '') {
    return block.incomplete
      ? []
      : [{ fault: 'cidr-missing', block, ...requiredError(`${path}.cidr`, atEntry(block.path)) }]
  }
  const cidr = parseCidr(block.cidr)
  return [
    ...cidrErrors(block.cidr, cidr, `${path}.cidr`, at, options),
    ...(cidr || hasPlaceholder(block.cidr) ? exceptErrors(block, cidr, path, options) : []),
  ]
}

/** Validates that each `except` item is a CIDR strictly inside `cidr`, which is undefined if a template fills it in. */
const exceptErrors = (
  block: IPBlock,
  cidr: Cidr | undefined,
  path: string,
  options: PeerValidationOptions,
): NetworkPolicyError[] =>
  block.except.flatMap((text, i) => {
    const exceptPath = `${path}.except[${i}]`
    const at = atValue([...block.path, 'except', i])
    const except = parseCidr(text)
    const errors = cidrErrors(text, except, exceptPath, at, options).map(error => ({ ...error, outer: cidr }))
    if (!except || !cidr || isStrictSubnet(except, cidr)) return errors
    const error = invalidValueError(exceptPath, at, text, 'must be a strict subset of `cidr`')
    return [...errors, { fault: 'except-outside' as const, except, cidr, ...error }]
  })

/**
 * Validates a CIDR like IsValidCIDRForLegacyField (apimachinery, pkg/util/validation/ip.go). An update may keep invalid
 * values that the stored object already has (`oldCidrs`).
 */
function cidrErrors(
  text: string,
  cidr: Cidr | undefined,
  path: string,
  at: Place,
  { strictCidrs, oldCidrs }: PeerValidationOptions,
): NetworkPolicyError[] {
  if (oldCidrs.has(text) || hasPlaceholder(text)) return []
  if (!cidr) return [{ fault: 'cidr-invalid', cidr: text, type: 'Invalid', path, at }]
  const reason = strictCidrs ? looseness(cidr) : undefined
  return reason ? [{ fault: 'cidr-not-strict', cidr, reason, ...invalidValueError(path, at, text, LOOSE[reason]) }] : []
}

const LOOSE = {
  zeros: 'must not have leading 0s in IP or prefix length',
  mapped: 'must not have an IPv4-mapped IPv6 address',
  'host-bits': 'must not have bits set beyond the prefix length',
} as const

function looseness(cidr: Cidr): keyof typeof LOOSE | undefined {
  if (!cidr.strict) return 'zeros'
  if (cidr.mapped) return 'mapped'
  return hasHostBits(cidr) ? 'host-bits' : undefined
}
