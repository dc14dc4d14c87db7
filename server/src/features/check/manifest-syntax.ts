/** Reports the syntax errors of manifests that no analyzer reads, such as a Deployment or an Ingress. */

import type { Finding } from '../../analyzers/contract/finding.ts'
import { syntaxFindings } from '../../analyzers/validation/syntax.ts'
import { isGoFile } from '../../base/file-names.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { lineAt, readLine } from '../../yaml/lines.ts'
import { findTemplateParts, isVariableInScalar } from '../../yaml/template/find-parts.ts'
import { hasScriptPlaceholder, SCRIPT_PLACEHOLDER } from '../../yaml/template/script-placeholder.ts'

/**
 * A folder also has files of other tools, which are skipped. A file that the user names is meant to be valid, whatever it has.
 * The findings have no fixes, because a fix cannot be verified for an unsupported kind.
 */
export function findManifestSyntaxErrors(uri: string, document: YamlDocument, isNamed = false): Finding[] {
  const error = document.problems[0] ?? document.unread
  if (!error || isGoFile(uri) || !(isNamed || isManifest(uri, document))) return []
  if (isFilledInLater(document, error.start)) return []
  return syntaxFindings(document).map(finding => ({ ...finding, fixes: [] }))
}

/** The endings that `kubectl apply -f` reads in a folder. */
const APPLIED_FILE = /\.(?:ya?ml|json)$/

/** The error can be in one of these keys, so two of them are enough. */
const TOP_LEVEL_KEYS = { yaml: /^(?:apiVersion|kind|metadata):/gm, json: /"(?:apiVersion|kind|metadata)" *:/g }

const isManifest = (uri: string, { text, format }: YamlDocument): boolean =>
  APPLIED_FILE.test(uri) && new Set(text.match(TOP_LEVEL_KEYS[format])).size >= 2

/** Whether a template or a script may turn the text into valid YAML. A variable inside a scalar cannot do that. */
function isFilledInLater(document: YamlDocument, errorOffset: number): boolean {
  const { text, template, lineStarts } = document
  if (template && !findTemplateParts(text).every(part => isVariableInScalar(text, part))) return true
  const line = lineAt(lineStarts, errorOffset)
  return (
    hasScriptPlaceholder(readLine(document, line)) ||
    ENDS_WITH_PLACEHOLDER.test(readLine(document, Math.max(line - 1, 0)))
  )
}

/** A placeholder at the end of a line can open the block below it. */
const ENDS_WITH_PLACEHOLDER = new RegExp(`(?<!\\$)${SCRIPT_PLACEHOLDER.source} ?$`)
