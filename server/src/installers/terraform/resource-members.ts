/** The attributes of other resources that the files decide. All others come from the provider or the state. */

import { RenderError } from '../../helm/model/failure.ts'
import { cutDocuments } from '../../yaml/parse/cut.ts'
import { attempt } from '../attempt.ts'
import { type FileScope, listNestedBlocks, readAttribute } from './blocks.ts'
import { type FileAccess, readFileText, renderHclTemplate } from './file-functions.ts'
import { withUnknownParts } from './hcl/functions.ts'
import { parseHclTemplate } from './hcl/parse.ts'
import type { Block } from './hcl/syntax.ts'
import { createUnknown, deriveUnknown, type HclValue, isHclMap, isUnknown, toText } from './hcl/values.ts'

/** A provider can compute an attribute that is not set. */
const readIfSet = (block: Block, name: string, scope: FileScope): HclValue | undefined =>
  readAttribute(block, name, scope) ?? undefined

export function readResourceMember(
  block: Block,
  name: string,
  scope: FileScope,
  access: FileAccess,
): HclValue | undefined {
  const [type = ''] = block.labels
  // This data source is the predecessor of the function templatefile.
  if (type === 'template_file')
    return name === 'rendered' ? renderText(readAttribute(block, 'template', scope), block, scope, access) : undefined
  if (/^kubectl_(?:file|path)_documents$/.test(type)) return readDocuments(block, name, scope, access)
  if (/^(?:name|namespace|manifest|principal_arn|cluster_name)$|cidr/.test(name)) return readIfSet(block, name, scope)
  if (type === 'kubernetes_manifest' && name === 'object')
    return completeObject(readAttribute(block, 'manifest', scope))
  if ((type === 'helm_release' || type === 'aws_eks_cluster') && name === 'id') return readIfSet(block, 'name', scope)
  const [metadata] = listNestedBlocks(block, 'metadata', scope)
  if (!metadata || !type.startsWith('kubernetes_')) return undefined
  const member = (field: string) => readIfSet(metadata.block, field, metadata.scope)
  if (name === 'metadata') return [{ ...createUnknown(block.labels.join('.')), member }]
  return name === 'id' && /^kubernetes_(?:namespace|cluster_role)(?:_v1)?$/.test(type) ? member('name') : undefined
}

/** Returns the ARN of an IAM role or user with a known name. Its account is unknown. */
export function nameIamPrincipal(block: Block, scope: FileScope): string | undefined {
  const kind = /^aws_iam_(role|user)$/.exec(block.labels[0] ?? '')?.[1]
  const name = kind && (readIfSet(block, 'name', scope) ?? readIfSet(block, 'user_name', scope))
  return typeof name === 'string' ? `arn:aws:iam::…:${kind}/${name}` : undefined
}

/** kube-apiserver adds fields to a manifest, so a field that it lacks is unknown. */
function completeObject(value: HclValue): HclValue {
  if (!isHclMap(value)) return value
  const member = (key: string) => (value.has(key) ? completeObject(value.get(key) ?? null) : undefined)
  return { ...deriveUnknown('an object of the cluster', [value]), member }
}

/** Renders a template with the `vars` of a data source. */
function renderText(text: HclValue, block: Block, scope: FileScope, { parser }: FileAccess): HclValue {
  const variables = readAttribute(block, 'vars', scope) ?? new Map()
  const rendered = attempt(() =>
    typeof text === 'string' ? renderHclTemplate(parseHclTemplate(text, parser), variables, scope) : undefined,
  )
  return rendered === undefined || rendered instanceof RenderError
    ? deriveUnknown('template_file', [text, variables])
    : rendered
}

function readMatchingFiles(block: Block, scope: FileScope, access: FileAccess): HclValue[] | undefined {
  const pattern = readAttribute(block, 'pattern', scope)
  if (typeof pattern !== 'string' || !/\.ya?ml$/.test(pattern)) return undefined
  const texts = access.lookup
    .expand(access.lookup.join(access.rootFolder, pattern))
    .map(file => readFileText(file, access))
  if (texts.length === 0 || texts.includes(undefined)) return undefined
  const isLiteral = readAttribute(block, 'disable_template', scope) === true
  return texts.map((text = '') => (isLiteral ? text : renderText(text, block, scope, access)))
}

/** These data sources split YAML into its documents. The keys of `manifests` are URLs in the provider, and numbers here. */
function readDocuments(block: Block, name: string, scope: FileScope, access: FileAccess): HclValue | undefined {
  const texts = block.attributes.has('content')
    ? [readAttribute(block, 'content', scope)]
    : readMatchingFiles(block, scope, access)
  if (!texts || (name !== 'documents' && name !== 'manifests')) return undefined
  if (texts.some(text => typeof text !== 'string' && !(isUnknown(text) && text.pattern)))
    return deriveUnknown(name, texts)
  const documents = texts.flatMap(value => {
    const text = toText(value)
    const parts = cutDocuments(text).map(({ start, end }) => text.slice(start, end))
    return parts
      .filter(part => /^[ \t]*[^\s#-]/m.test(part))
      .map(part => (isUnknown(value) ? withUnknownParts(part, value) : part))
  })
  return name === 'documents' ? documents : new Map(documents.map((document, i) => [String(i), document]))
}
