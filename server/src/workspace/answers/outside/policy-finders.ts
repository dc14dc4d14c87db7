/** Says for each kind of request which outside policies can matter. Only the documents whose text fits are parsed. */

import type { Participant } from '../../../analyzers/contract/reads.ts'
import { canSelectLabels, isForAllNamespaces, requiresLabel } from '../../../analyzers/network-policy/reads.ts'
import { createRoleTest, readRoleName } from '../../../analyzers/rbac/reads.ts'
import { CHART_FILE } from '../../../base/file-names.ts'
import { memoize, once } from '../../../base/memoize.ts'
import { isMeshPolicy, NETWORK_POLICY_KINDS } from '../../../cluster/network-policy-kinds.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { isYamlPath } from '../../dependents/references.ts'
import { joinPath, listAncestorFolders } from '../../files/paths.ts'
import { fileOfText, type SourceFile } from '../../files/source-file.ts'
import { isBindingObject } from '../../snapshot/declared-participants.ts'
import { canBeSameNamespace } from '../../target-selection/contents.ts'
import { listParticipantGroups } from '../../target-selection/participants.ts'
import { describeEnd, type EndPods } from '../../target-selection/policies.ts'
import { createBindingTest, listAggregatedRoles } from '../../target-selection/relevance.ts'
import { readObjectName } from '../../targets/resource.ts'
import { appliedObjects } from '../../targets/target.ts'
import { isFinalValue, type QueryContext, toSelectionQuery } from '../context.ts'
import { listEndNamespaces } from '../ends.ts'
import type { Row } from '../rows.ts'
import { listBuilders, listInstallersOf, readKind, type Surroundings, splitDocuments } from './surroundings.ts'

export interface Search<T> {
  context: QueryContext<T>
  row: Row<T>
  surroundings: Surroundings
  /** The files of the row's targets. */
  rowPaths: readonly string[]
}

export interface PolicyFinder {
  isMentioned(text: string): boolean
  /** Returns nothing if an object cannot change the verdict, and otherwise its file and those that it refers to. */
  listNeededFiles(object: KubernetesObject, file: SourceFile): SourceFile[]
}

export const readMatchingObjects = (
  file: SourceFile,
  matches: (text: string) => boolean,
): readonly KubernetesObject[] =>
  fileOfText({
    uri: file.uri,
    text: splitDocuments(file.text()).filter(matches).join(''),
  }).objects()

export const findChartAround = (path: string, { files }: Surroundings): string | undefined =>
  listAncestorFolders(path).find(folder => files.has(joinPath(folder, CHART_FILE)))

/** A policy without a namespace gets one from its builds or its configuration, or else it can be in any. */
export function createNetworkFinder<T>({
  context: { query, namespacesFor },
  row,
  rowPaths,
  surroundings,
}: Search<T>): PolicyFinder {
  const ends = query.participants.map(end => describeEnd(end, row.cluster.targets))
  const namespaces = [...listEndNamespaces(row.cluster.targets, query.participants), ...namespacesFor(row.cluster)]
  const setsNamespace = ({ text }: SourceFile) =>
    Array.from(text().matchAll(/(?:amespace["']?[:=]|\s-n|--namespace)[ =]*["']?([\w-]+)/g)).some(([, name = '']) =>
      namespaces.includes(name),
    )
  const listRowBuilders = once(() => listBuilders(rowPaths, surroundings))
  // Their labels say whether Istio's policies apply.
  const listNamespaceFiles = once(() =>
    surroundings.outside.filter(file =>
      readMatchingObjects(file, text => text.includes('istio') && readKind(text) === 'Namespace').some(object =>
        namespaces.includes(readObjectName(object).name),
      ),
    ),
  )
  function hasNamespaceInValues(chart: string): boolean {
    const words =
      surroundings.files
        .get(joinPath(chart, 'values.yaml'))
        ?.text()
        .split(/[^\w-]+/) ?? []
    return query.participants.some(({ namespace = '' }) => namespace !== '' && words.includes(namespace))
  }
  function canApply(policy: KubernetesObject, path: string): boolean {
    if (!NETWORK_POLICY_KINDS.includes(policy.kind ?? '') && !isMeshPolicy(policy)) return false
    if (isForAllNamespaces(policy)) return true
    const selects = (end: EndPods) =>
      end.labels.length === 0 || end.labels.some(labels => canSelectLabels(policy, labels))
    const namespace = readObjectName(policy).namespace || surroundings.namespaceOf(path)
    if (namespace && !hasPlaceholder(namespace))
      return namespaces.includes(namespace) && ends.some(end => isIn(end, namespace) && selects(end))
    // The labels of an end that the row lacks are unknown, and most policies are for their own pods.
    const maySelect = (end: EndPods, i: number) =>
      end.labels.length > 0 ? selects(end) : !requiresLabel(policy) || namesEnd(policy, query.participants[i])
    if (!ends.some(maySelect)) return false
    const chart = findChartAround(path, surroundings)
    const builders = chart === undefined ? listBuilders([path], surroundings) : listInstallersOf([chart], surroundings)
    if (builders.some(builder => setsNamespace(builder) || listRowBuilders().includes(builder))) return true
    return chart === undefined ? builders.length === 0 : Boolean(namespace) && hasNamespaceInValues(chart)
  }
  return {
    isMentioned: text => text.includes('NetworkPolicy') || text.includes('security.istio.io/'),
    listNeededFiles: (policy, file) =>
      canApply(policy, file.path) ? [file, ...(isMeshPolicy(policy) ? listNamespaceFiles() : [])] : [],
  }
}

const namesEnd = ({ document }: KubernetesObject, end: Participant | undefined): boolean =>
  end?.name !== undefined && document.text.split(/[^\w-]+/).includes(end.name)

const isIn = ({ namespaces }: EndPods, namespace: string): boolean =>
  namespaces.some(name => canBeSameNamespace(name, namespace))

/** Further files only take a permission away with a patch. They add one with a binding, or with a role that a binding of the row collects. */
export function createRbacFinder<T>({ context: { query }, row, surroundings }: Search<T>): PolicyFinder {
  const selectionQuery = toSelectionQuery(query)
  const { participants, request, followsAccounts } = selectionQuery
  const listNames = (objects: readonly KubernetesObject[]) => objects.map(object => readObjectName(object).name)
  if (isFinalValue(query, row.value)) {
    const names = listNames(query.decidingObjects(row.value))
    return {
      isMentioned: text => text.includes('Role') && names.some(name => text.includes(name)),
      listNeededFiles: () => [],
    }
  }
  const isForUser = createBindingTest(selectionQuery)
  const roleNames = row.cluster.targets.flatMap(appliedObjects).filter(isForUser).map(readRoleName)
  const isBoundRole = createRoleTest(roleNames, row.cluster.targets.flatMap(listAggregatedRoles))
  const resource = request && 'verb' in request && !followsAccounts ? request.resource : undefined
  const mayGrant = (text: string) => !resource || ['*', resource, 'aggregationRule'].some(word => text.includes(word))
  const words = [
    ...participants.flatMap(({ name }) => name ?? []),
    ...listParticipantGroups(participants, request),
    ...roleNames,
    ...(followsAccounts ? ['cluster-admin'] : []),
    ...(roleNames.some(name => AGGREGATING_ROLES.includes(name)) ? ['aggregate-to-'] : []),
  ]
  const findRoles = memoize((name: string) => {
    const isRole = (text: string) => /rules|aggregationRule/.test(text) && text.includes(name)
    return surroundings.outside
      .filter(({ path, text }) => isYamlPath(path) && text().includes(name))
      .flatMap(file =>
        readMatchingObjects(file, isRole)
          .filter(role => role.kind?.endsWith('Role') && readObjectName(role).name === name)
          .map(role => ({ file, role })),
      )
  })
  return {
    isMentioned: text => text.includes('Role') && words.some(word => text.includes(word)),
    listNeededFiles(object, file) {
      if (!isBindingObject(object)) return isBoundRole(object) && mayGrant(object.document.text) ? [file] : []
      if (!isForUser(object) && !followsAccounts) return []
      const roles = findRoles(readRoleName(object))
      const granting = roles.filter(({ role }) => mayGrant(role.document.text))
      return roles.length === 0 || granting.length > 0 ? [file, ...granting.map(each => each.file)] : []
    },
  }
}

const AGGREGATING_ROLES = ['admin', 'edit', 'view']
