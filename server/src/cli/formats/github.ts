import type { Problem, Severity } from '../../api/problem.ts'
import { type CheckReport, describeAssumedSources, describeSkippedExpectations, type View } from '../check/report.ts'

const COMMAND: Record<Severity, string> = { error: 'error', warning: 'warning', information: 'notice', hint: 'notice' }

type Annotation = Pick<Problem, 'uri' | 'range' | 'rule' | 'severity' | 'message' | 'versions'>

/** Workflow commands of GitHub Actions: annotations next to the changed lines. */
export function formatGithubReport(
  { problems, expectations, assumedEmpty }: CheckReport,
  { nameObject }: View = { color: false },
): string {
  const skipped = describeSkippedExpectations(expectations).map(
    (note): Annotation => ({ ...note, rule: 'Skipped expectations', severity: 'warning' }),
  )
  return [
    ...[...problems, ...skipped].map(each => workflowCommand(each, nameObject?.(each.uri, each.range))),
    ...describeAssumedSources({ assumedEmpty }).map(text => `::notice title=Assumption::${escapeData(text)}`),
  ]
    .map(line => `${line}\n`)
    .join('')
}

/** Formats one problem as an annotation. `object` names an object in a live cluster, which has no file to annotate. */
function workflowCommand({ uri, range, rule, severity, message, versions }: Annotation, object?: string): string {
  const { start, end } = range
  const place: [string, string | number][] = [
    ['file', uri],
    ['line', start.line + 1],
    ['endLine', end.line + 1],
    ['col', start.character + 1],
    // GitHub rejects columns for a range of several lines.
    ...(start.line === end.line ? [['endColumn', end.character + 1] as [string, number]] : []),
  ]
  const properties = [...(object ? [] : place), ['title', rule]]
  const list = properties.map(([name, value]) => `${name}=${escapeProperty(String(value))}`).join(',')
  const where = versions === undefined ? '' : ` (in Kubernetes ${versions})`
  // GitHub only keeps ten annotations of each severity in a step, and its log shows nothing but the message.
  const text = `${object || `${uri}:${start.line + 1}`}: ${message}${where}`
  return `::${COMMAND[severity]} ${list}::${escapeData(text)}`
}

/** Escapes like actions/toolkit's command.ts. */
const escapeData = (text: string): string => text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A')

const escapeProperty = (text: string): string => escapeData(text).replaceAll(':', '%3A').replaceAll(',', '%2C')
