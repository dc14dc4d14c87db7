import type { KubernetesObject } from '../../objects/object.ts'
import { readObjectMeta } from '../../objects/object-meta.ts'
import { readSelector } from '../../objects/selectors.ts'
import { readerOf, type StructReader } from '../../objects/struct-reader.ts'
import type { Path } from '../../yaml/path.ts'
import { HOLE } from '../../yaml/placeholder.ts'
import { isOutputAt } from '../../yaml/template/written.ts'
import type { Node } from '../../yaml/tree.ts'
import { rbacKindOf } from './kind-of.ts'
import type { AggregationRule, PolicyRule, RbacObject, RoleRef, Subject } from './model.ts'

/** Reads the object like the decoder of kube-apiserver: values of the wrong type are omitted and make it partial. */
export function readRbac(object: KubernetesObject, complete = object.document.problems.length === 0): RbacObject {
  const { root, path } = object
  const kind = rbacKindOf(object)
  const reader = readerOf(root, path)
  const metadata = readObjectMeta(reader)
  const common = { path, metadata }
  const isPartial = () => !complete || reader.partial()
  switch (kind) {
    case 'ServiceAccount':
      return { kind, ...common, partial: isPartial() }
    case 'Role': {
      const rules = readRules(reader)
      return { kind, ...common, rules, partial: isPartial() || somePartial(rules) }
    }
    case 'ClusterRole': {
      const rules = readRules(reader)
      const aggregation = reader.struct('aggregationRule')
      const aggregationRule = aggregation && readAggregation(aggregation)
      const partial = isPartial() || somePartial(rules) || aggregationRule?.partial === true
      return { kind, ...common, rules, aggregationRule, partial }
    }
    case 'RoleBinding':
    case 'ClusterRoleBinding': {
      const subjects = reader.items('subjects').map(item => readSubject(readerOf(item.node, item.path), item.index))
      const roleRef = readRoleRef(reader)
      return { kind, ...common, subjects, roleRef, partial: isPartial() || somePartial([...subjects, roleRef]) }
    }
  }
}

const somePartial = (parts: readonly { partial: boolean }[]): boolean => parts.some(({ partial }) => partial)

const readRules = (object: StructReader): PolicyRule[] =>
  object.items('rules').map(({ node, path, index }) => readRule(node, path, index))

function readRule(node: Node, path: Path, index: number): PolicyRule {
  const reader = readerOf(node, path)
  const lists = {
    verbs: reader.texts('verbs'),
    apiGroups: reader.texts('apiGroups'),
    resources: reader.texts('resources'),
    resourceNames: reader.texts('resourceNames'),
    nonResourceURLs: reader.texts('nonResourceURLs'),
  }
  // An empty list would allow all names.
  if (reader.partial() && lists.resourceNames.length === 0 && isOutputAt(node, 'resourceNames'))
    lists.resourceNames.push(HOLE)
  return { index, path: reader.path, ...lists, partial: reader.partial() }
}

function readAggregation(reader: StructReader): AggregationRule {
  const selectors = reader.items('clusterRoleSelectors').map(({ node, path }) => readSelector(readerOf(node, path)))
  return {
    path: reader.path,
    clusterRoleSelectors: selectors,
    partial: reader.partial() || somePartial(selectors),
  }
}

function readSubject(reader: StructReader, index: number): Subject {
  const texts = {
    kind: reader.text('kind'),
    name: reader.text('name'),
    namespace: reader.text('namespace'),
    apiGroup: reader.text('apiGroup'),
  }
  return { index, path: reader.path, ...texts, partial: reader.partial() }
}

function readRoleRef(object: StructReader): RoleRef {
  const found = object.struct('roleRef')
  const reader = found ?? readerOf(undefined, [...object.path, 'roleRef'])
  const texts = { kind: reader.text('kind'), name: reader.text('name'), apiGroup: reader.text('apiGroup') }
  return { path: reader.path, given: found !== undefined, ...texts, partial: object.partial() || reader.partial() }
}
