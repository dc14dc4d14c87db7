/** The fields and values of a Cilium policy that the schema lacks. They are typos, or belong to another version. */
import type { KubernetesObject } from '../../../../objects/object.ts'
import { deref } from '../../../../yaml/fields.ts'
import { nodeAt } from '../../../../yaml/locate.ts'
import { quoteValue } from '../../../shared/quoting.ts'
import type { UnknownPart } from '../../model/model.ts'
import { validateAgainstSchema } from './analyze.ts'

export function listUnknownParts(object: KubernetesObject): UnknownPart[] {
  return object.memo(validateAgainstSchema).flatMap(({ rule, at: { path } }) => {
    if (path[object.path.length] === 'metadata') return []
    const field = String(path.findLast(step => typeof step === 'string'))
    if (rule === 'apiserver/unknown-field') return { path, title: `the unknown field ${quoteValue(field)}` }
    const value = rule === 'apiserver/not-supported' ? deref(nodeAt(object.document.root, path)) : undefined
    return value?.type === 'scalar' ? { path, title: `the unknown value ${quoteValue(value.text)} in ${field}` } : []
  })
}
