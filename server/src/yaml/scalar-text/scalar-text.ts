import type { YamlDocument } from '../document.ts'
import type { ScalarNode } from '../tree.ts'
import { mapBlockScalarText } from './block-text.ts'
import { mapFlowScalarText } from './quoted-text.ts'
import type { ScalarText } from './runs.ts'

/** The text of a scalar with the place of each character; undefined if it cannot be mapped to the host. */
export function mapScalarText({ text, template, format }: YamlDocument, node: ScalarNode): ScalarText | undefined {
  const isBlock = node.style === 'literal' || node.style === 'folded'
  const scalar = isBlock ? mapBlockScalarText(text, node) : mapFlowScalarText(text, node)
  // Template values are unknown, and go-yaml does not support all escapes of JSON.
  return template || format === 'json' || scalar?.text === node.text ? scalar : undefined
}
