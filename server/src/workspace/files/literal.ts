/**
 * Reparses documents without placeholders, keeping their offsets. The editor treats "${port}" and "{{path}}" as
 * placeholders, but Flux and Argo CD read them as literal text and substitute them after kustomize has run.
 */
import { memoizeByObject } from '../../base/memoize.ts'
import { createKubernetesObject, type KubernetesObject } from '../../objects/object.ts'
import { isDeepTree } from '../../yaml/deep.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { deref } from '../../yaml/fields.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { parseDocument } from '../../yaml/parse/parse-document.ts'
import { mayHaveBareVariables } from '../../yaml/template/bare-variables.ts'
import { childrenOf, isCollection, type Node } from '../../yaml/tree.ts'
import { mayHaveDeployer } from './deployers.ts'

/**
 * Reparses a document with its placeholders as literal text. Returns it unchanged if it has none, or would then not be
 * valid YAML.
 */
export const withoutPlaceholders = memoizeByObject((document: YamlDocument): YamlDocument => {
  if (!document.template) return document
  const literal = parseDocument(document.text)
  const { root, problems } = literal
  return problems.length > 0 || !root || isDeepTree(root) || hasMappingAsKey(root) ? document : literal
})

/**
 * Detects an unquoted {{ name }}, which YAML parses as a mapping whose key is a mapping. No real manifest has such a
 * key.
 */
const hasMappingAsKey = (node: Node): boolean =>
  isCollection(node) &&
  childrenOf(node).some(child => ('key' in child && child.key.type === 'mapping') || hasMappingAsKey(child.value))

/**
 * Reparses a document as literal text if it may have Flux or Argo CD variables. Other templates, such as Jinja, keep
 * their placeholders.
 */
export const literalDocument = (document: YamlDocument): YamlDocument =>
  document.template &&
  (document.text.includes('${') || mayHaveBareVariables(document.text) || mayHaveDeployer(document.text))
    ? withoutPlaceholders(document)
    : document

export function literalObject(object: KubernetesObject): KubernetesObject {
  const document = literalDocument(object.document)
  const root = document === object.document ? undefined : deref(nodeAt(document.root, object.path))
  return root?.type === 'mapping' ? createKubernetesObject({ ...object, document, root }) : object
}
