/** Reports the syntax errors of manifests that no analyzer reads, such as a Deployment or an Ingress. */

import type { Finding } from '../../analyzers/contract/finding.ts'
import { syntaxFindings } from '../../analyzers/validation/syntax.ts'
import { isGoFile } from '../../base/file-names.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { lineAt, readLine } from '../../yaml/lines.ts'
import { createDelimitedScalarTest } from '../../yaml/parse/real-parts.ts'
import { findTemplateParts, isVariableInScalar } from '../../yaml/template/find-parts.ts'
import { SCRIPT_PLACEHOLDER } from '../../yaml/template/script-placeholder.ts'

/**
 * A folder also has files of other tools, which are skipped. A file that the user names is meant to be valid, whatever it has.
 * The findings have no fixes, because a fix cannot be verified for an unsupported kind.
 */
export function findManifestSyntaxErrors(uri: string, document: YamlDocument, isNamed = false): Finding[] {
  const error = document.problems[0] ?? document.unread
  if (!error || isGoFile(uri) || !(isNamed || isManifest(uri, document))) return []
  if (isTemplate(document) || isAtPlaceholder(document, error.start)) return []
  return syntaxFindings(document).map(finding => ({ ...finding, fixes: [] }))
}

/** The endings that `kubectl apply -f` reads in a folder. */
const APPLIED_FILE = /\.(?:ya?ml|json)$/

/** The error can be in one of these keys, so two of them are enough. */
const TOP_LEVEL_KEYS = { yaml: /^(?:apiVersion|kind|metadata):/gm, json: /"(?:apiVersion|kind|metadata)" *:/g }

const isManifest = (uri: string, { text, format }: YamlDocument): boolean =>
  APPLIED_FILE.test(uri) && new Set(text.match(TOP_LEVEL_KEYS[format])).size >= 2

/** The start of an expression of Terraform that goes on in the next line. */
const OPEN_EXPRESSION = /(?<!\$)\$\{[^{}\n]{0,300}(?:\{\s*)?$/gm

/** Whether a template can print YAML syntax. A variable in a scalar cannot, and neither can anything in quotes or in a block scalar. */
function isTemplate({ text, root }: YamlDocument): boolean {
  const isInScalar = createDelimitedScalarTest(root)
  const starts = [
    ...findTemplateParts(text).flatMap(part => (isVariableInScalar(text, part) ? [] : part.start)),
    ...Array.from(text.matchAll(OPEN_EXPRESSION), ({ index }) => index),
  ]
  return starts.some(start => !isInScalar(start))
}

/** A line, or the value of its key, that is as a whole a placeholder, a word in capitals, or a shell command in backticks. */
const PLACEHOLDER_VALUE = new RegExp(
  String.raw`^[ -]*(?:[\w./-]+: +)?(?![{(][^{(])(?:${SCRIPT_PLACEHOLDER.source}|[@*%]*[A-Z][A-Z\d_]{2,}[@*%]*|\x60.*\x60)$`,
)

/** YAML reads the start of "{registry}/web" as a mapping. */
const FORMAT_FIELD = /: \{\w+\}\S/

/** Whether a script may replace the text of an error, or the value above it that opens its block. */
function isAtPlaceholder(document: YamlDocument, errorOffset: number): boolean {
  const line = lineAt(document.lineStarts, errorOffset)
  const [previous = '', current = ''] = [Math.max(line - 1, 0), line].map(index => readLine(document, index).trimEnd())
  const column = errorOffset - (document.lineStarts[line] ?? 0)
  const isValueOrBareLine = column > current.indexOf(': ')
  const opensBlock = previous.endsWith('>') && current.search(/\S/) > previous.search(/[^ -]/)
  return (
    FORMAT_FIELD.test(current) ||
    (isValueOrBareLine && PLACEHOLDER_VALUE.test(current)) ||
    (opensBlock && PLACEHOLDER_VALUE.test(previous))
  )
}
