import { findNearestBy, findNearestWord } from './nearest.ts'

interface Named {
  /** undefined in a question: any namespace. */
  namespace?: string | undefined
  name: string
}

/** Whether one name is the other with more parts, which releases and overlays add: "prod-web" and "web". */
const isAffixed = (a: string, b: string): boolean => hasPartsOf(a, b) || hasPartsOf(b, a)

function hasPartsOf(longer: string, shorter: string): boolean {
  const wanted = shorter.split('-')
  let matched = 0
  for (const part of longer.split('-')) if (part === wanted[matched]) matched++
  return matched === wanted.length
}

/** The object that a name which does not exist probably means: one with a similar name, or in a similar namespace. */
export function findSimilarlyNamed<T extends Required<Named>>(asked: Named, known: readonly T[]): T | undefined {
  const { namespace, name } = asked
  const objectsInNamespace = known.filter(
    object => object.name !== '' && (namespace === undefined || object.namespace === namespace),
  )
  const [affixed] = objectsInNamespace
    .filter(object => isAffixed(object.name, name))
    .sort((a, b) => Math.abs(a.name.length - name.length) - Math.abs(b.name.length - name.length))
  const similarObject = findNearestBy(name, objectsInNamespace, object => object.name) ?? affixed
  if (similarObject || objectsInNamespace.length > 0 || namespace === undefined) return similarObject
  return known.find(
    object => object.name === name && findNearestWord(namespace, [object.namespace ?? '']) !== undefined,
  )
}
