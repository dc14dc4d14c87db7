import { lineAt } from '../lines.ts'
import { nodeToValue } from '../value.ts'
import { cutDocuments } from './cut.ts'
import { parseDocument } from './parse-document.ts'

/**
 * Converts YAML to JSON like sigs.k8s.io/yaml, with one value per document. If one is rejected, returns the first error
 * with its line, counted from 1. An empty document is null.
 */
export function yamlToJson(text: string): { values: unknown[] } | { error: string; line: number } {
  const values: unknown[] = []
  let line = 1
  for (const { start, end } of cutDocuments(text)) {
    const { root, problems, lineStarts } = parseDocument(text.slice(start, end))
    const rejection = problems[0]
    if (rejection) return { error: rejection.message, line: line + lineAt(lineStarts, rejection.start) }
    values.push(nodeToValue(root))
    line += lineStarts.length - 1
  }
  return { values }
}
