/** Finds the parts of a file that output must not quote, because it ends up in CI logs: Secrets and Helm values. */

import type { Fix, Problem } from '../../api/problem.ts'
import { fileNameOfPath, isChartFile, isGoFile, isKustomization } from '../../base/file-names.ts'
import { memoize } from '../../base/memoize.ts'
import { CONFIG_FILE } from '../../config/config.ts'
import { createReader } from '../../objects/struct-reader.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { parseStream } from '../../yaml/parse/stream.ts'
import { documentAt } from '../../yaml/position.ts'

/** These patterns search the text, because a syntax error can hide any part of the tree. */
const SECRET = /\bkind\W+Secret(?:List)?\b|\bstringData["']?:|\/stringData\b|\bpath\W+\/data\b|\bsecretGenerator\b/i
const INLINE_VALUES = /\bvalues(?:Inline|Object|Content|\.ya?ml)["']?:|\/spec\/values\b/
const INSTALLER = /\bkind\W+(?:HelmRelease|Application|ApplicationSet)\b/
const INSTALLER_VALUES = /\b(?:values|parameters)["']?:/
const SET_ARGUMENTS = /\bset\b/

const MANIFEST_KEYS = ['apiVersion', 'kind', 'metadata', 'spec', 'rules', 'roleRef', 'subjects', 'items', 'omitStages']

/** Whether a document can have a Secret's data or Helm values. A document of an unknown type counts as a values file. */
export function isConfidential(uri: string, document: YamlDocument): boolean {
  const { text } = document
  if (isGoFile(uri)) return false
  if (SECRET.test(text) || INLINE_VALUES.test(text) || (INSTALLER.test(text) && INSTALLER_VALUES.test(text)))
    return true
  if (fileNameOfPath(uri) === CONFIG_FILE) return SET_ARGUMENTS.test(text)
  if (isKustomization(uri) || isChartFile(uri) || /(?:^|\/)templates\//.test(uri)) return false
  return /^values\b|\bvalues\.\w+$/.test(fileNameOfPath(uri)) || !isManifest(document)
}

/** Also true for a JSON patch, and for a policy that lacks apiVersion or kind. Values can have one such key, as in "kind: DaemonSet". */
function isManifest({ root, text }: YamlDocument): boolean {
  if (root?.type === 'sequence') return /\bop["']?:/.test(text)
  const keys = createReader(root, []).keys()
  const manifestKeys = keys.filter(key => MANIFEST_KEYS.includes(key))
  return (keys.includes('apiVersion') && keys.includes('kind')) || manifestKeys.length > keys.length / 2
}

/** Creates a test for the 0-based lines of files. `texts` maps URIs to file contents. */
export function createConfidentialLineTest(texts: ReadonlyMap<string, string>): (uri: string, line: number) => boolean {
  const testOfFile = memoize((uri: string) => {
    const stream = parseStream(texts.get(uri) ?? '')
    const confidential = new Set(stream.documents.filter(({ document }) => isConfidential(uri, document)))
    return (line: number) => {
      const place = documentAt(stream, { line, character: 0 })
      return place !== undefined && confidential.has(place)
    }
  })
  return (uri, line) => testOfFile(uri)(line)
}

/** Removes the fixes of syntax errors that edit a confidential line, because their new text repeats the value. */
export function withoutConfidentialFixes(problems: readonly Problem[], texts: ReadonlyMap<string, string>): Problem[] {
  const isConfidentialLine = createConfidentialLineTest(texts)
  const isShown = ({ edits }: Fix) => !edits.some(({ uri, range }) => isConfidentialLine(uri, range.start.line))
  return problems.map(problem =>
    problem.rule === 'yaml/syntax' ? { ...problem, fixes: problem.fixes.filter(isShown) } : problem,
  )
}
