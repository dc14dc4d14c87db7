import { type Diagnostic, DiagnosticSeverity } from 'vscode-languageserver'
import { DISPLAY_LIMITS } from '../base/limits.ts'

/**
 * The most severe problems of a file, in their order. The last one says how many others there are, at the place of the
 * first of these.
 */
export function mostDiagnostics(all: Diagnostic[]): Diagnostic[] {
  if (all.length <= DISPLAY_LIMITS.entries) return all
  const worst = all.toSorted((a, b) => severityOf(a) - severityOf(b)).slice(0, DISPLAY_LIMITS.entries - 1)
  const shown = new Set(worst)
  const next = all.find(one => !shown.has(one))
  const message = `${all.length - worst.length} more problems are not shown here. "whichrule check" lists all of them.`
  return [
    ...all.filter(one => shown.has(one)),
    ...(next ? [{ range: next.range, severity: DiagnosticSeverity.Information, source: next.source, message }] : []),
  ]
}

const severityOf = ({ severity = DiagnosticSeverity.Error }: Diagnostic): number => severity
