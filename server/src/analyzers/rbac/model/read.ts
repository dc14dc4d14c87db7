import type { RequestBody } from '../../../api/request.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { readObjectMeta } from '../../../objects/object-meta.ts'
import { readLabelSelector } from '../../../objects/selectors.ts'
import { createReader, type StructReader } from '../../../objects/struct-reader.ts'
import type { Path } from '../../../yaml/path.ts'
import { PLACEHOLDER } from '../../../yaml/placeholder.ts'
import { isTemplateOutputAt } from '../../../yaml/template/written.ts'
import type { Node } from '../../../yaml/tree.ts'
import { inferRbacKind } from './kind-of.ts'
import type { AggregationRule, PolicyRule, RbacObject, RoleRef, Subject } from './model.ts'

/** Reads the object like the decoder of kube-apiserver: values of the wrong type are omitted and make it partial. */
export function readRbac(object: KubernetesObject, complete = object.document.problems.length === 0): RbacObject {
  const { root, path } = object
  const kind = inferRbacKind(object)
  const reader = createReader(root, path)
  const metadata = readObjectMeta(reader)
  const common = { path, metadata }
  const isIncomplete = () => !complete || reader.incomplete()
  switch (kind) {
    case 'ServiceAccount':
      return { kind, ...common, incomplete: isIncomplete() }
    case 'Role': {
      const rules = readRules(reader)
      return { kind, ...common, rules, incomplete: isIncomplete() || someIncomplete(rules) }
    }
    case 'ClusterRole': {
      const rules = readRules(reader)
      const aggregation = reader.struct('aggregationRule')
      const aggregationRule = aggregation && readAggregation(aggregation)
      const incomplete = isIncomplete() || someIncomplete(rules) || aggregationRule?.incomplete === true
      return { kind, ...common, rules, aggregationRule, incomplete }
    }
    case 'RoleBinding':
    case 'ClusterRoleBinding': {
      const subjects = reader.items('subjects').map(item => readSubject(createReader(item.node, item.path), item.index))
      const roleRef = readRoleRef(reader)
      return {
        kind,
        ...common,
        subjects,
        roleRef,
        incomplete: isIncomplete() || someIncomplete([...subjects, roleRef]),
      }
    }
  }
}

/** What a role or binding grants, for the request that writes it. */
export function readRbacRequestBody(object: KubernetesObject): RequestBody | undefined {
  const model = readRbac(object)
  if (model.kind === 'ServiceAccount') return undefined
  if ('roleRef' in model) return { roleRef: { kind: model.roleRef.kind, name: model.roleRef.name } }
  const selectors = model.kind === 'ClusterRole' ? (model.aggregationRule?.clusterRoleSelectors ?? []) : []
  return {
    rules: model.rules.map(({ index: _, path: __, incomplete: ___, ...lists }) => lists),
    ...(selectors.length > 0 && { isAggregated: true }),
    ...(model.incomplete && { isIncomplete: true }),
  }
}

const someIncomplete = (parts: readonly { incomplete: boolean }[]): boolean =>
  parts.some(({ incomplete }) => incomplete)

const readRules = (object: StructReader): PolicyRule[] =>
  object.items('rules').map(({ node, path, index }) => readRule(node, path, index))

function readRule(node: Node, path: Path, index: number): PolicyRule {
  const reader = createReader(node, path)
  const lists = {
    verbs: reader.texts('verbs'),
    apiGroups: reader.texts('apiGroups'),
    resources: reader.texts('resources'),
    resourceNames: reader.texts('resourceNames'),
    nonResourceURLs: reader.texts('nonResourceURLs'),
  }
  // An empty list would allow all names.
  if (reader.incomplete() && lists.resourceNames.length === 0 && isTemplateOutputAt(node, 'resourceNames'))
    lists.resourceNames.push(PLACEHOLDER)
  return { index, path: reader.path, ...lists, incomplete: reader.incomplete() }
}

function readAggregation(reader: StructReader): AggregationRule {
  const selectors = reader
    .items('clusterRoleSelectors')
    .map(({ node, path }) => readLabelSelector(createReader(node, path)))
  return {
    path: reader.path,
    clusterRoleSelectors: selectors,
    incomplete: reader.incomplete() || someIncomplete(selectors),
  }
}

function readSubject(reader: StructReader, index: number): Subject {
  const texts = {
    kind: reader.text('kind'),
    name: reader.text('name'),
    namespace: reader.text('namespace'),
    apiGroup: reader.text('apiGroup'),
  }
  return { index, path: reader.path, ...texts, incomplete: reader.incomplete() }
}

function readRoleRef(object: StructReader): RoleRef {
  const writtenRoleRef = object.struct('roleRef')
  const reader = writtenRoleRef ?? createReader(undefined, [...object.path, 'roleRef'])
  const texts = { kind: reader.text('kind'), name: reader.text('name'), apiGroup: reader.text('apiGroup') }
  return {
    path: reader.path,
    given: writtenRoleRef !== undefined,
    ...texts,
    incomplete: object.incomplete() || reader.incomplete(),
  }
}
