/** Summarizes the entries that only opt-in chart values enable. */
import { formatPermissions } from '../../analyzers/granted-rule.ts'
import { formatPortRanges } from '../../analyzers/port-ranges.ts'
import type { ConnectionChange, Diff, DiffEntry } from '../../api/diff.ts'
import { listAnd, PHRASES_LIMIT, shortenList } from '../../base/wording.ts'
import { distinct } from './blocks.ts'
import { filterDiff, listDiffEntries } from './plan.ts'

/** One line for each set of values: "With vault.enabled=true: get and list on secrets (dangerous)". */
export function summarizeOptInEntries(diff: Diff): string[] {
  const valueSets = distinct(listDiffEntries(diff).flatMap(entry => formatValues(entry) ?? []))
  return valueSets.map(values => {
    const effects = listEffects(filterDiff(diff, entry => formatValues(entry) === values))
    return `With ${values}: ${shortenList(effects, PHRASES_LIMIT).join('; ') || 'nothing opens'}`
  })
}

const formatValues = ({ optInValues }: DiffEntry): string | undefined => optInValues && listAnd(optInValues.toSorted())

/** Lists the gains, and the changes of audit logs and mounts. Dangerous effects come first, so that a shortened list keeps them. */
function listEffects({ permissions, connections, audit, drivers }: Diff): string[] {
  const effects = [
    ...permissions
      .filter(({ change }) => change === 'gained')
      .map(({ rule, danger }) => ({ text: formatPermissions(rule), danger })),
    ...connections.flatMap(entry => describeOpening(entry).map(text => ({ text, danger: entry.danger }))),
    ...audit.map(({ logs, danger }) => ({ text: AUDIT_EFFECTS[logs], danger })),
    ...drivers.map(({ driver, danger }) => ({ text: `a change of the mounts of ${driver}`, danger })),
  ]
  return distinct([
    ...effects.filter(({ danger }) => danger).map(({ text }) => `${text} (dangerous)`),
    ...effects.filter(({ danger }) => !danger).map(({ text }) => text),
  ])
}

const AUDIT_EFFECTS = {
  less: 'less audit logging',
  more: 'more audit logging',
  'other stages': 'audit logging at other stages',
} as const

function describeOpening({ from, to, after, workload, isIncidental }: ConnectionChange): string[] {
  if (workload?.change === 'added') return [`the new workload ${from.name}`]
  if (isIncidental || after.length === 0) return []
  return [`${from.name} to ${to.name} on ${formatPortRanges(after)}`]
}
