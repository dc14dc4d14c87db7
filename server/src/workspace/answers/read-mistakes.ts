/** Finds the errors in the objects that a query reads, or might read if their names and selectors were legible. */

import { readRoleName } from '../../analyzers/rbac/reads.ts'
import { moveToFront } from '../../base/move-to-front.ts'
import { isSameObject, type KubernetesObject } from '../../objects/object.ts'
import { isBindingObject } from '../snapshot/declared-participants.ts'
import { causesRejection, isInvalidYaml, type Mistake } from '../target-selection/admitted.ts'
import { canBeSameNamespace } from '../target-selection/contents.ts'
import { describeEnd } from '../target-selection/policies.ts'
import type { Query } from '../target-selection/query.ts'
import { createBindingTest, createReadTest } from '../target-selection/relevance.ts'
import { readObjectName } from '../targets/resource.ts'
import { appliedObjects, type Target } from '../targets/target.ts'
import { isFinalValue, type QueryContext, toSelectionQuery } from './context.ts'
import type { Row } from './rows.ts'

/** Lists the errors that can concern a row, starting with those of the objects that it certainly reads. */
export function listReadMistakes<T>({ query, admittedIn }: QueryContext<T>, { cluster, value }: Row<T>): Mistake[] {
  // Of an object's errors, the one for which it is rejected explains why it has no effect.
  const mistakes = moveToFront(admittedIn(cluster).mistakes, causesRejection)
  if (mistakes.length === 0) return []
  const listMistakesIn = (objects: readonly KubernetesObject[]) =>
    mistakes.filter(mistake => objects.some(object => isSameObject(object, mistake.object)))
  // RBAC only adds, so no other object can take a permission away.
  if (isFinalValue(query, value)) return listMistakesIn(query.decidingObjects(value))
  const { targets } = cluster
  const selectionQuery = toSelectionQuery(query)
  const isRbac = query.analyzer.id === 'rbac'
  const isRead = createReadTest(targets, selectionQuery)
  const mayBeRead = isRbac ? createNameTest(targets, selectionQuery) : createNamespaceTest(targets, selectionQuery)
  return [
    ...mistakes.filter(({ object }) => targets.some(target => isRead(object, target))),
    // A rejected role is evaluated as an empty one, so the denial can be about it.
    ...listMistakesIn(query.type === 'api' ? query.denyingObjects(value) : []),
    ...mistakes.filter(mistake => canHideWhomItIsFor(mistake, isRbac) && mayBeRead(mistake.object)),
  ]
}

/**
 * Lists the errors that an answer names although they do not change its result. A search for cluster-admin reads every role, so
 * it only names those of the user's own objects and of its paths. Invalid YAML stays, because it makes the answer uncertain.
 */
export function listNamedMistakes<T>(context: QueryContext<T>, row: Row<T>): Mistake[] {
  const { query } = context
  const mistakes = listReadMistakes(context, row)
  if (!query.followsAccounts || query.type !== 'api') return mistakes
  const ofUser = new Set(listReadMistakes({ ...context, query: { ...query, followsAccounts: false } }, row))
  const onPaths = query.decidingObjects(row.value)
  return mistakes.filter(
    mistake =>
      ofUser.has(mistake) || isInvalidYaml(mistake) || onPaths.some(object => isSameObject(object, mistake.object)),
  )
}

/** The fields of a spec that say which pods a network policy is for. */
const SELECTOR_FIELDS: readonly unknown[] = ['podSelector', 'endpointSelector', 'nodeSelector', 'subject']

/**
 * Whether an error leaves it open which pods or users an object is for. A syntax error has no field, so it always does. A
 * misspelled "namespace" does not, because an object without a namespace is read in all of them.
 */
function canHideWhomItIsFor({ object, finding }: Mistake, isRbac: boolean): boolean {
  const [field, subfield] = finding.at.path.slice(object.path.length).filter(step => typeof step === 'string')
  switch (field) {
    case 'apiVersion':
      // A second apiVersion starts an object that overwrites the one above it.
      return finding.rule === 'yaml/duplicate-key'
    case 'rules':
      return false
    case 'metadata':
      // Only RBAC refers to objects by name.
      return subfield === undefined || subfield === 'namespace' || (subfield === 'name' && isRbac)
    case 'roleRef':
      return subfield === 'subjects'
    case 'spec':
    case 'specs':
      return subfield === undefined || SELECTOR_FIELDS.includes(subfield)
    default:
      return true
  }
}

/** A name such as "pod-reader" or "alice@example.com", or a part of one such as "oidc:alice". */
const WORD = /[\w.@-]+/g

/**
 * Creates a heuristic for a role or binding whose fields cannot be trusted. It may be read if it has no name, or if its text
 * has the name of the user or, for a role, of a role that is bound to the user.
 */
function createNameTest(targets: readonly Target[], query: Query): (object: KubernetesObject) => boolean {
  const userNames = query.participants.map(({ name }) => name)
  const roleNames = targets.flatMap(appliedObjects).filter(createBindingTest(query)).map(readRoleName)
  return object => {
    const names = isBindingObject(object) ? userNames : [...userNames, ...roleNames]
    const words = listWords(object)
    return !readObjectName(object).name || names.some(name => name?.match(WORD)?.every(word => words.includes(word)))
  }
}

/** After a syntax error, the tree of a whole document can lack a part of its text. */
function listWords({ document, root, path }: KubernetesObject): string[] {
  const text = path.length === 0 ? document.text : document.text.slice(root.start, root.end)
  return text.match(WORD) ?? []
}

/** Creates a predicate for the network policies that can be in the namespace of an end, whichever pods they select. */
function createNamespaceTest(
  targets: readonly Target[],
  { participants }: Query,
): (object: KubernetesObject) => boolean {
  const namespaces = participants.flatMap(end => describeEnd(end, targets).namespaces)
  return object => namespaces.some(namespace => canBeSameNamespace(namespace, readObjectName(object).namespace))
}
