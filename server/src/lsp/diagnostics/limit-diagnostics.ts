import { type Diagnostic, DiagnosticSeverity } from 'vscode-languageserver'
import { DISPLAY_LIMITS } from '../../base/limits.ts'

/**
 * Keeps the most severe problems of a file, in their order. If some are left out, a last entry says how many, at the
 * place of the first of them.
 */
export function limitDiagnostics(diagnostics: Diagnostic[]): Diagnostic[] {
  if (diagnostics.length <= DISPLAY_LIMITS.entries) return diagnostics
  const mostSevere = diagnostics
    .toSorted((a, b) => severityRank(a) - severityRank(b))
    .slice(0, DISPLAY_LIMITS.entries - 1)
  const keptDiagnostics = new Set(mostSevere)
  const firstHidden = diagnostics.find(diagnostic => !keptDiagnostics.has(diagnostic))
  const message = `${diagnostics.length - mostSevere.length} more problems are not shown here. "whichrule check" lists all of them.`
  return [
    ...diagnostics.filter(diagnostic => keptDiagnostics.has(diagnostic)),
    ...(firstHidden
      ? [{ range: firstHidden.range, severity: DiagnosticSeverity.Information, source: firstHidden.source, message }]
      : []),
  ]
}

const severityRank = ({ severity = DiagnosticSeverity.Error }: Diagnostic): number => severity
