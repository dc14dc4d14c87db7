import { findNearestBy, findNearestWord } from './nearest.ts'

interface Named {
  /** In a query, undefined means any namespace. */
  namespace?: string | undefined
  name: string
}

/**
 * Checks whether one name is the other plus dash-separated parts, as Helm releases and overlays add them: "prod-web"
 * and "web".
 */
const isAffixed = (a: string, b: string): boolean => hasPartsOf(a, b) || hasPartsOf(b, a)

function hasPartsOf(longer: string, shorter: string): boolean {
  const wanted = shorter.split('-')
  let matched = 0
  for (const part of longer.split('-')) if (part === wanted[matched]) matched++
  return matched === wanted.length
}

/**
 * Suggests an object for a name that was not found: a similar name in the same namespace (a typo, or "prod-web" for
 * "web") or, if that namespace has no objects, the same name in a similarly named namespace.
 */
export function findSimilarlyNamed<T extends Required<Named>>(
  missingObject: Named,
  existingObjects: readonly T[],
): T | undefined {
  const { namespace, name } = missingObject
  const objectsInNamespace = existingObjects.filter(
    object => object.name !== '' && (namespace === undefined || object.namespace === namespace),
  )
  const [affixMatch] = objectsInNamespace
    .filter(object => isAffixed(object.name, name))
    .sort((a, b) => Math.abs(a.name.length - name.length) - Math.abs(b.name.length - name.length))
  const similarObject = findNearestBy(name, objectsInNamespace, object => object.name) ?? affixMatch
  if (similarObject || objectsInNamespace.length > 0 || namespace === undefined) return similarObject
  return existingObjects.find(
    object => object.name === name && findNearestWord(namespace, [object.namespace ?? '']) !== undefined,
  )
}
