import { escapeMarkdown, inlineCode, joinParagraphs } from '../../base/markdown.ts'
import type { Schema, SchemaType } from '../../objects/schema-terms.ts'

/** The documentation of a field for hover and completion: type, first version, description and values. */
export function formatFieldDocs(name: string, schema: Schema): string {
  const since = schema['x-since']
  const title = [
    `**${escapeMarkdown(name)}**`,
    formatSchemaType(schema),
    since === undefined ? '' : `since Kubernetes ${since}`,
  ]
  return joinParagraphs(title.filter(Boolean).join(' · '), formatSchemaDescription(schema))
}

/** The same without a title. */
export function formatSchemaDescription(schema: Schema): string {
  const item = schema.items?.properties ? undefined : schema.items
  return joinParagraphs(
    escapeMarkdown(schema.description),
    item && `Each: ${escapeMarkdown(item.description)}`,
    formatValues(schema['x-values'] ?? item?.['x-values']),
  )
}

/** One of the values that a string can have. */
export const formatValueDocs = (value: string, meaning: string): string =>
  joinParagraphs(`**${escapeMarkdown(value)}**`, escapeMarkdown(meaning))

const formatValues = (values: Schema['x-values']): string | undefined =>
  values &&
  Object.entries(values)
    .map(([value, meaning]) => `- ${inlineCode(value)}: ${escapeMarkdown(meaning)}`)
    .join('\n')

const WORDS: Readonly<Record<SchemaType, [one: string, many: string]>> = {
  string: ['string', 'strings'],
  boolean: ['true or false', 'booleans'],
  integer: ['whole number', 'whole numbers'],
  array: ['list', 'lists'],
  object: ['mapping', 'mappings'],
}

/** "string", "list of strings", "whole number or string" */
export function formatSchemaType({ type: [type, or], items }: Schema): string {
  if (or === 'integer') return `${WORDS[or][0]} or ${WORDS[type][0]}`
  return type === 'array' && items ? `list of ${WORDS[items.type[0]][1]}` : WORDS[type][0]
}
