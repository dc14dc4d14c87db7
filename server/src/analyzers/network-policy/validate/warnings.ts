import type { ApiServerVerdict } from '../../../api/problem.ts'
import { type Cidr, formatNetwork, hasHostBits, parseCidr } from '../../../kubernetes/cidr.ts'
import { goQuote } from '../../../kubernetes/go-text.ts'
import { formatIp } from '../../../kubernetes/ip.ts'
import { atValue, type Path } from '../../../yaml/path.ts'
import type { Finding } from '../../contract/finding.ts'
import type { NetworkPolicy } from '../model/model.ts'
import { canonicalCidrFixes, formatCanonicalAdvice, formatSingleAddressCidr } from './cidr-words.ts'

/** A CIDR range exactly as the policy has it. */
interface WrittenCidr {
  text: string
  at: Path
  /** The field path in messages of kube-apiserver. */
  path: string
  /** The range of which it is an exception. */
  outer?: string
}

/** The ranges of all peers, including exceptions. */
export function listPolicyCidrs({ ingress, egress }: NetworkPolicy): WrittenCidr[] {
  const listCidrsOfRules = (rules: NetworkPolicy['ingress'], field: string, peersKey: string) =>
    rules.flatMap((rule, i) =>
      rule.peers.flatMap(({ ipBlock }, j): WrittenCidr[] => {
        if (!ipBlock) return []
        const path = `spec.${field}[${i}].${peersKey}[${j}].ipBlock`
        const { cidr, except, path: at } = ipBlock
        const blockCidrs = cidr === '' ? [] : [{ text: cidr, at: [...at, 'cidr'], path: `${path}.cidr` }]
        return [
          ...blockCidrs,
          ...except.map((text, k) => ({ text, at: [...at, 'except', k], path: `${path}.except[${k}]`, outer: cidr })),
        ]
      }),
    )
  return [...listCidrsOfRules(ingress, 'ingress', 'from'), ...listCidrsOfRules(egress, 'egress', 'to')]
}

/** GetWarningsForCIDR of apimachinery, pkg/util/validation/ip.go, which the strategy calls in Kubernetes 1.33 and later. */
export const cidrWarnings = (policy: NetworkPolicy): Finding[] =>
  listPolicyCidrs(policy).flatMap(written => {
    const cidr = parseCidr(written.text)
    return cidr ? warningsFor(cidr, written) : []
  })

type WarningKind = NonNullable<ApiServerVerdict['warningKind']>

/** Returns kube-apiserver's warnings for a CIDR that it accepts, such as 10.0.0.1/8, which has host bits set. */
function warningsFor(cidr: Cidr, { at, path, outer = '' }: WrittenCidr): Finding[] {
  // Nearly all ranges are ordinary IPv4 ranges, and need none of the texts below.
  if (cidr.strict && cidr.written.bits === 32 && !hasHostBits(cidr)) return []
  const quotedCidr = goQuote(cidr.text)
  const network = formatNetwork(cidr)
  const findings: Finding[] = []
  const warn = (warningKind: WarningKind, message: string, serverMessage: string, suggest: string[]) =>
    findings.push({
      rule: 'apiserver/warning',
      severity: warningKind === 'noncanonical' ? 'information' : 'warning',
      message,
      at: atValue(at),
      apiServer: {
        type: 'Warning',
        path,
        stage: 'accepted',
        message: `${path}: ${serverMessage}`,
        fatal: false,
        warningKind,
        suggest,
      },
      fixes: canonicalCidrFixes(cidr, at, parseCidr(outer)),
    })
  if (hasHostBits(cidr)) {
    const singleAddressCidr = `${formatIp(cidr.address)}/${cidr.written.bits}`
    const serverMessage = `CIDR value ${quotedCidr} is ambiguous in this context (should be ${goQuote(network)} or ${goQuote(singleAddressCidr)}?)`
    warn('ambiguous', ambiguous(cidr), serverMessage, [network, singleAddressCidr])
  }
  if (!cidr.strict || cidr.mapped) {
    const serverMessage = `non-standard CIDR value ${quotedCidr} will be considered invalid in a future Kubernetes release: use ${goQuote(network)}`
    warn('nonstandard', nonstandard(cidr, parseCidr(outer)), serverMessage, [network])
  }
  if (findings.length === 0 && cidr.written.bits === 128 && cidr.text !== network) {
    const serverMessage = `IPv6 CIDR value ${quotedCidr} should be in RFC 5952 canonical format (${goQuote(network)})`
    warn('noncanonical', noncanonical(cidr), serverMessage, [network])
  }
  return findings
}

const ambiguous = (cidr: Cidr): string =>
  `The cluster reads "${cidr.text}" as the range ${formatNetwork(cidr)}, and Kubernetes 1.36 and later rejects it. For one address, use ${formatSingleAddressCidr(cidr)}.`

function nonstandard(cidr: Cidr, outer: Cidr | undefined): string {
  const what = cidr.mapped
    ? 'is an IPv4 range in IPv6 notation'
    : 'has leading zeros, which some programs read as octal'
  return `"${cidr.text}" ${what}. Kubernetes 1.36 and later rejects it. ${formatCanonicalAdvice(cidr, outer)}`
}

const noncanonical = (cidr: Cidr): string =>
  `kube-apiserver warns about "${cidr.text}", because programs that compare text may not match it. Use ${formatNetwork(cidr)}.`
