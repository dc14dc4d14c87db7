/**
 * Summarizes the what-ifs of a diff: effects that only occur if someone enables an option, such as the Helm value
 * vault.enabled=true.
 */

import { formatPermissions } from '../../analyzers/shared/granted-rule.ts'
import { formatPortRanges } from '../../analyzers/shared/port-ranges.ts'
import { formatFileLine } from '../../api/answer-notes.ts'
import type { ConnectionChange, Diff, DiffEntry } from '../../api/diff.ts'
import { PHRASES_LIMIT, shortenList } from '../../base/wording.ts'
import { distinct } from './blocks.ts'
import { AUDIT_EFFECTS } from './lines.ts'
import { filterDiff, listDiffEntries } from './plan.ts'

/** A what-if in one line: "With vault.enabled=true: get and list on secrets (dangerous). See templates/role.yaml:12". */
export interface WhatIfSummary {
  text: string
  isDangerous: boolean
  /** False if it only closes something. */
  opens: boolean
}

export function summarizeWhatIfs(diff: Diff): WhatIfSummary[] {
  const premises = distinct(listDiffEntries(diff).flatMap(entry => formatPremise(entry) ?? []))
  return premises.map(premise => {
    const whatIf = filterDiff(diff, entry => formatPremise(entry) === premise)
    const effects = shortenList(listEffects(whatIf), PHRASES_LIMIT).join('; ')
    const location = listDiffEntries(whatIf).find(({ danger }) => danger)?.location
    const place = location ? `. See ${formatFileLine(location.uri, location.range)}` : ''
    return {
      text: `${premise}: ${effects || 'nothing opens'}${place}`,
      isDangerous: location !== undefined,
      opens: effects !== '',
    }
  })
}

function formatPremise({ onlyWith, onlyIf }: DiffEntry): string | undefined {
  if (onlyWith === undefined) return undefined
  return onlyIf === undefined ? `With ${onlyWith}` : `If ${onlyIf}`
}

/** Lists the gains, and the changes of audit logs and mounts. Dangerous effects come first, so that a shortened list keeps them. */
function listEffects({ permissions, connections, audit, auditFlags = [], drivers }: Diff): string[] {
  const effects = [
    ...permissions
      .filter(({ change }) => change === 'gained')
      .map(({ rule, danger }) => ({ text: formatPermissions(rule), danger })),
    ...connections.flatMap(entry => describeOpening(entry).map(text => ({ text, danger: entry.danger }))),
    ...[...audit, ...auditFlags].map(({ logs, danger }) => ({ text: AUDIT_EFFECTS[logs], danger })),
    ...drivers.map(({ driver, danger }) => ({ text: `a change of the mounts of ${driver}`, danger })),
  ]
  return distinct([
    ...effects.filter(({ danger }) => danger).map(({ text }) => `${text} (dangerous)`),
    ...effects.filter(({ danger }) => !danger).map(({ text }) => text),
  ])
}

function describeOpening({ from, to, after, workload, isIncidental }: ConnectionChange): string[] {
  if (workload?.change === 'added') return [`the new workload ${from.name}`]
  if (isIncidental || after.length === 0) return []
  return [`${from.name} to ${to.name} on ${formatPortRanges(after)}`]
}
