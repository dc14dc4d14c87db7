/** Reads a policy as plain data, so that two versions can be compared with all their fields, also unknown ones. */

import { memoizeByObject } from '../base/memoize.ts'
import { isDeepTree } from '../yaml/deep.ts'
import { hasPlaceholder } from '../yaml/placeholder.ts'
import { isEncrypted, readTextWithoutSopsData, SOPS_FIELD } from '../yaml/sops.ts'
import { nodeToValue } from '../yaml/value.ts'
import { hasEncryptedValues, type KubernetesObject } from './object.ts'

export type Fields = Readonly<Record<string, unknown>>

interface PolicyFields {
  /** Undefined if the object cannot be read safely. */
  content: Fields | undefined
  metadata: Fields
  /** Set if the tree lacks something that the text has, such as the name of a variable. */
  unknownText?: string | undefined
}

export function readPolicyFields(object: KubernetesObject): PolicyFields {
  const { root, document, rendered } = object
  // The aliases of an invalid document can form a cycle.
  if (document.problems.length > 0 || isDeepTree(root))
    return { content: undefined, metadata: {}, unknownText: document.text }
  const { metadata: writtenMetadata, status: _, ...fields } = toFields(nodeToValue(root))
  // The data of SOPS changes with every edit, and the cluster never gets it.
  const { [SOPS_FIELD]: __, ...decryptedFields } = fields
  const content = isEncrypted(root) ? decryptedFields : fields
  const metadata = toFields(writtenMetadata)
  const hasTemplateLine = document.template && !rendered && /^\s*\{[{%]/m.test(document.text)
  const isUnknown =
    hasTemplateLine ||
    hasEncryptedValues(object) ||
    hasPlaceholder(JSON.stringify([content, metadata.name, metadata.namespace]))
  const sources = [object, ...(object.patches ?? []).map(patch => patch.object)]
  return { content, metadata, unknownText: isUnknown ? sources.map(stripFormatting).join() : undefined }
}

const stripFormatting = memoizeByObject(({ document }: KubernetesObject) =>
  readTextWithoutSopsData(document).replaceAll(/(?:^|\s)#.*|["'\s]/gm, ''),
)

const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

export const toFields = (value: unknown): Fields => (isFields(value) ? value : {})

export const toList = (value: unknown): readonly unknown[] => [value ?? []].flat()

/** For every kind of policy, these fields mean the same if they are empty or missing. */
const UNSET_IF_EMPTY = ['matchLabels', 'matchExpressions', 'except']

/** Serializes a value without the order of its keys and lists, and without duplicates and unset fields. */
export function serializeUnordered(value: unknown): string {
  if (Array.isArray(value)) return `[${[...new Set(value.map(serializeUnordered))].sort()}]`
  if (!isFields(value)) return JSON.stringify(value ?? null)
  const fields = Object.entries(value).flatMap(([key, field]) => {
    const text = serializeUnordered(field)
    const isUnset = text === 'null' || (UNSET_IF_EMPTY.includes(key) && ['[]', '{}'].includes(text))
    return isUnset ? [] : `${JSON.stringify(key)}:${text}`
  })
  return `{${fields.sort()}}`
}
