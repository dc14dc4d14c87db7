/**
 * For an editor, "${port}" and "{{path}}" are placeholders. Flux and Argo CD read them as text, and replace them after
 * kustomize has run. So documents with such parts are parsed once more. Their offsets stay the same.
 */
import { memoizeByObject } from '../../base/memoize.ts'
import { createKubernetesObject, type KubernetesObject } from '../../objects/object.ts'
import { isDeepTree } from '../../yaml/deep.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { deref } from '../../yaml/fields.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { parseDocument } from '../../yaml/parse-document.ts'
import { mayHaveBareVariables } from '../../yaml/template/bare-variables.ts'
import { childrenOf, isCollection, type Node } from '../../yaml/tree.ts'
import { mayHaveDeployer } from './kinds.ts'

/** The same document if it has no placeholder, or is not YAML without them. */
export const withoutPlaceholders = memoizeByObject((document: YamlDocument): YamlDocument => {
  if (!document.template) return document
  const literal = parseDocument(document.text)
  const { root, problems } = literal
  return problems.length > 0 || !root || isDeepTree(root) || hasMappingAsKey(root) ? document : literal
})

/** YAML reads {{ name }} without quotes as a mapping whose key is a mapping. No manifest means that. */
const hasMappingAsKey = (node: Node): boolean =>
  isCollection(node) &&
  childrenOf(node).some(child => ('key' in child && child.key.type === 'mapping') || hasMappingAsKey(child.value))

/** Other templates, such as those of Jinja, keep their placeholders. */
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
