/** The part of a diagnostic that is needed to find repeats. */
export interface DiagnosticKey {
  code: string | undefined
  source: string | undefined
  range: { start: { line: number; character: number }; end: { line: number } }
}

/** Problems that every YAML parser finds, whatever the document is about. */
const ABOUT_YAML: ReadonlySet<string | undefined> = new Set(['yaml/syntax', 'yaml/duplicate-key'])

/**
 * Fields and types, which a Kubernetes schema checks. Audit policies have no such schema, so Whichrule reports them.
 */
const ABOUT_STRUCTURE: ReadonlySet<string | undefined> = new Set([
  'apiserver/decode',
  'apiserver/not-supported',
  'apiserver/unknown-field',
])

/** The source of Red Hat's diagnostics. */
const OTHER_SOURCE = 'YAML'

/**
 * Removes our diagnostics that the other extension also reports. Syntax errors are compared by line, with a tolerance
 * of one line, because parsers differ if an error only shows on the next line. Fields and types are compared by where
 * they begin.
 */
export function removeRepeatedDiagnostics<D>(
  ownDiagnostics: readonly D[],
  otherDiagnostics: readonly D[],
  toKey: (diagnostic: D) => DiagnosticKey,
): D[] {
  const otherRanges = otherDiagnostics
    .map(toKey)
    .filter(({ source }) => source === OTHER_SOURCE)
    .map(({ range }) => range)
  const isNear = ({ range }: DiagnosticKey): boolean =>
    otherRanges.some(({ start, end }) => range.start.line <= end.line + 1 && start.line <= range.end.line + 1)
  const hasSameStart = ({ range: { start } }: DiagnosticKey): boolean =>
    otherRanges.some(
      otherRange => otherRange.start.line === start.line && otherRange.start.character === start.character,
    )
  const isRepeat = (diagnosticKey: DiagnosticKey): boolean =>
    (ABOUT_YAML.has(diagnosticKey.code) && isNear(diagnosticKey)) ||
    (ABOUT_STRUCTURE.has(diagnosticKey.code) && hasSameStart(diagnosticKey))
  return ownDiagnostics.filter(diagnostic => !isRepeat(toKey(diagnostic)))
}
