/**
 * Finds the fields and values of a Cilium policy that are not in the schema, so that their effect is unknown. A field
 * that is certainly a mistake is left out, because the cluster drops that field.
 */
import type { KubernetesObject } from '../../../../objects/object.ts'
import { deref } from '../../../../yaml/fields.ts'
import { nodeAt } from '../../../../yaml/locate.ts'
import { quoteValue } from '../../../shared/quoting.ts'
import type { UnknownPart } from '../../model/model.ts'
import { validateAgainstSchema } from './analyze.ts'

export function listUnknownParts(object: KubernetesObject): UnknownPart[] {
  return object.memo(validateAgainstSchema).flatMap(({ rule, severity, at: { path } }) => {
    if (path[object.path.length] === 'metadata') return []
    const field = String(path.findLast(step => typeof step === 'string'))
    if (rule === 'apiserver/unknown-field')
      return severity === 'error' ? [] : { path, title: `the unknown field ${quoteValue(field)}` }
    const value =
      rule === 'apiserver/not-supported' ? deref(nodeAt(object.root, path.slice(object.path.length))) : undefined
    return value?.type === 'scalar' ? { path, title: `the unknown value ${quoteValue(value.text)} in ${field}` } : []
  })
}
