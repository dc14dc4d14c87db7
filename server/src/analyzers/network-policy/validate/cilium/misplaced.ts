/** Returns advice for an unknown key that follows the syntax of a NetworkPolicy, or belongs elsewhere in the policy. */
import { canDifferFromText } from '../../../../objects/object.ts'
import { schemaAt } from '../../../../objects/schema-terms.ts'
import type { FindMisplaced } from '../../../validation/unknown-field.ts'
import { NAMESPACE_KEY } from '../../model/cilium/labels.ts'
import { ciliumSchema } from '../../model/cilium/schema.ts'
import { findMisplacedInSelector, inNewList, renameTo } from '../misplaced.ts'

const ADVICE = new Map(
  Object.entries({
    namespaceSelector: `To select a namespace, use the label ${NAMESPACE_KEY} in matchLabels.`,
    policyTypes: 'A direction is isolated if it has a rule. To deny all, write [{}].',
    from: 'Use fromEndpoints, fromEntities or fromCIDR.',
    to: 'Use toEndpoints, toEntities, toCIDR or toFQDNs.',
    port: 'It belongs in an item of "ports".',
    ...Object.fromEntries(
      ['kafka', 'l7proto', 'l7'].map(key => [key, 'Only Cilium 1.19 and earlier have this field.']),
    ),
  }),
)

export const findMisplacedCiliumKey: FindMisplaced = (object, path) => {
  const key = String(path.at(-1))
  const hasField = (field: string) => schemaAt(ciliumSchema, [...path.slice(0, -1), field]) !== undefined
  const advice = ADVICE.get(key)
  if (advice && (key === 'namespaceSelector' || !hasField('matchLabels'))) return { advice, fixes: [] }
  if (hasField('matchLabels')) return findMisplacedInSelector(object, path, key)
  if (key === 'podSelector' && hasField('endpointSelector')) return renameTo(object, path, 'endpointSelector')
  if (key === 'ports' && hasField('toPorts'))
    return {
      advice: 'It belongs in an item of "toPorts".',
      fixes: canDifferFromText(object) ? [] : inNewList(object, path, 'toPorts'),
    }
  const opposite = key.replace(/^(?:to|from)/, prefix => (prefix === 'to' ? 'from' : 'to'))
  if (hasField(opposite)) return renameTo(object, path, opposite)
  const inAllowRule = path.map(step => (typeof step === 'string' ? step.replace(/Deny$/, '') : step))
  return schemaAt(ciliumSchema, inAllowRule) && { advice: 'Only rules that allow traffic can have it.', fixes: [] }
}
