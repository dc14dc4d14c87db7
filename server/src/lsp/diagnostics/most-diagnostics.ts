import { type Diagnostic, DiagnosticSeverity } from 'vscode-languageserver'
import { DISPLAY_LIMITS } from '../../base/limits.ts'

/**
 * The most severe problems of a file, in their order. The last one says how many others there are, at the place of the
 * first of these.
 */
export function limitDiagnostics(diagnostics: Diagnostic[]): Diagnostic[] {
  if (diagnostics.length <= DISPLAY_LIMITS.entries) return diagnostics
  const worst = diagnostics.toSorted((a, b) => severityOf(a) - severityOf(b)).slice(0, DISPLAY_LIMITS.entries - 1)
  const shown = new Set(worst)
  const next = diagnostics.find(diagnostic => !shown.has(diagnostic))
  const message = `${diagnostics.length - worst.length} more problems are not shown here. "whichrule check" lists all of them.`
  return [
    ...diagnostics.filter(diagnostic => shown.has(diagnostic)),
    ...(next ? [{ range: next.range, severity: DiagnosticSeverity.Information, source: next.source, message }] : []),
  ]
}

const severityOf = ({ severity = DiagnosticSeverity.Error }: Diagnostic): number => severity
