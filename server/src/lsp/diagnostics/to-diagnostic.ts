import { type Diagnostic, DiagnosticSeverity, DiagnosticTag } from 'vscode-languageserver'
import type { Problem, ProblemTag, Severity } from '../../api/problem.ts'
import type { Range } from '../../api/text.ts'
import { formatCrash } from '../../base/crash.ts'
import type { Client } from '../connection/client.ts'

const SEVERITIES: Record<Severity, DiagnosticSeverity> = {
  error: DiagnosticSeverity.Error,
  warning: DiagnosticSeverity.Warning,
  information: DiagnosticSeverity.Information,
  hint: DiagnosticSeverity.Hint,
}

const TAGS: Record<ProblemTag, DiagnosticTag[]> = {
  unnecessary: [DiagnosticTag.Unnecessary],
  deprecated: [DiagnosticTag.Deprecated],
  consequence: [],
}

export interface DiagnosticWriter {
  client: Pick<Client, 'diagnostics'>
  /** The URI of the folder that the rules' pages are relative to, if it is known. */
  docsBase: string | undefined
  /** Logs the stack of a rule that has thrown, for which a diagnostic has no room. */
  logError(message: string): void
}

/** Converts a problem to a diagnostic; `toClient` converts its ranges. */
export function toDiagnostic(
  { rule, severity, message, versions, range, related, tags, docs, stack }: Problem,
  toClient: (range: Range) => Range,
  { client: { diagnostics: supports }, docsBase, logError }: DiagnosticWriter,
): Diagnostic {
  if (stack !== undefined) logError(`${message}\n${formatCrash(stack)}`)
  return {
    range: toClient(range),
    severity: SEVERITIES[severity],
    code: rule,
    ...(supports.pages && docsBase !== undefined && { codeDescription: { href: `${docsBase}/${docs}` } }),
    source: 'whichrule',
    message: versions === undefined ? message : `${message} (in Kubernetes ${versions})`,
    ...(supports.tags && tags && { tags: tags.flatMap(tag => TAGS[tag]) }),
    ...(supports.related &&
      related && {
        relatedInformation: related.map(place => ({
          location: { uri: place.uri, range: toClient(place.range) },
          message: place.message,
        })),
      }),
  }
}
