/** Words the connections and workloads that only other installations have, for all formats and the editor. */

import { formatPortRanges, invertPortRanges } from '../../analyzers/shared/port-ranges.ts'
import type { ConnectionElsewhere, EndElsewhere, Reach, WorkloadElsewhere } from '../../api/reach.ts'
import type { Range } from '../../api/text.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { formatMore, listFirstTexts, PHRASES_LIMIT } from '../../base/wording.ts'
import { ASK_FOR_JSON, fewParts, formatInstallations, formatRuleOfPolicy } from './words.ts'

export interface Elsewhere {
  sections: ElsewhereSection[]
  /** Says how many rows were cut. */
  notes: string[]
}

export interface ElsewhereSection {
  /** "Only in overlays/prod" */
  title: string
  rows: ElsewhereRow[]
}

export interface ElsewhereRow {
  sign: string
  /** "TCP 5432"; empty for a workload that policies restrict. */
  ports: string
  /** "any address → shop/db", or a workload. */
  text: string
  /** All ends, also those that `text` only counts. */
  names: string[]
  because: ElsewherePart[]
}

export interface ElsewherePart {
  text: string
  place?: { uri: string; range: Range }
}

/** Lists up to `mostRows` rows, with a section for each group of installations that agree. Its uncertain rows are cut first. */
export function listElsewhere(reach: Reach, mostRows: number = DISPLAY_LIMITS.rows, advice = ASK_FOR_JSON): Elsewhere {
  const { allowedElsewhere = [], workloadsElsewhere = [] } = reach
  const entries = [
    ...allowedElsewhere.filter(({ dependsOn }) => !dependsOn),
    ...workloadsElsewhere,
    ...allowedElsewhere.filter(({ dependsOn }) => dependsOn),
  ]
  const keyOf = ({ installations }: (typeof entries)[number]) => JSON.stringify(installations)
  // The groups take turns, so that one with many rows cannot hide another.
  const inTurns = [...Map.groupBy(entries, keyOf).values()]
    .flatMap(group => group.map((entry, turn) => ({ entry, turn })))
    .sort((a, b) => a.turn - b.turn)
    .map(({ entry }) => entry)
  const shownKeys = [...new Set(inTurns.map(keyOf))].slice(0, DISPLAY_LIMITS.items)
  const shown = new Set(inTurns.filter(entry => shownKeys.includes(keyOf(entry))).slice(0, mostRows))
  const groups = Map.groupBy(shown, keyOf)
  const cutEntries = inTurns.filter(entry => !shown.has(entry))
  const cutNames = formatInstallations([...new Set(cutEntries.flatMap(({ installations }) => installations))])
  return {
    sections: Array.from(groups.values(), group => ({
      title: `Only in ${formatInstallations(group[0]?.installations ?? [])}`,
      rows: group.map(entry => ('from' in entry ? toConnectionRow(entry) : toWorkloadRow(entry))),
    })),
    notes:
      cutEntries.length > 0
        ? [`This list leaves out ${formatMore(cutEntries.length, 'row')} for ${cutNames}: ${advice}.`]
        : [],
  }
}

/** For a diagram, which only draws the shown installation, and no connection that needs no rule. */
export function listElsewhereSentences(reach: Reach): string[] {
  const { sections, notes } = listElsewhere(reach, DISPLAY_LIMITS.items)
  const denials = reach.verdicts.flatMap(({ deniedElsewhere = [] }) => deniedElsewhere)
  const denyingNames = [...new Set(denials.flatMap(({ installations }) => installations))]
  const verb = denials.every(({ isUncertain }) => isUncertain) ? 'may be' : 'are'
  const toSentence = (title: string, { text, ports, because }: ElsewhereRow) =>
    `${title}: ${[text, ports].filter(Boolean).join(', ')} (${because.map(part => part.text).join('')}).`
  return [
    ...sections.flatMap(({ title, rows }) => rows.map(row => toSentence(title, row))),
    ...notes,
    ...(denials.length > 0 ? [`Some connections ${verb} denied in ${formatInstallations(denyingNames)}.`] : []),
  ]
}

function toConnectionRow({ from, to, ports, rules, dependsOn }: ConnectionElsewhere): ElsewhereRow {
  const ruleParts = fewParts(
    rules.map(rule => ({
      text: formatRuleOfPolicy(rule, rule.policyTitle),
      place: { uri: rule.uri, range: rule.range },
    })),
  )
  const doubt = dependsOn && `depends on ${dependsOn.join(' and ') || 'the network plugin'}`
  const prefix = doubt ? [{ text: rules.length > 0 ? `${doubt}; as written: ` : doubt }] : []
  return {
    sign: doubt ? '?' : '✓',
    ports: formatPorts(ports),
    text: formatEnds({ from, to }),
    names: listTitles([...from, ...to]),
    because: doubt || rules.length > 0 ? [...prefix, ...ruleParts] : [{ text: 'no rule is needed' }],
  }
}

function formatPorts(ports: ConnectionElsewhere['ports']): string {
  const exceptions = invertPortRanges(ports)
  const isShorter = exceptions.length > 0 && exceptions.length + 1 < ports.length
  return isShorter ? `every port but ${formatPortRanges(exceptions)}` : formatPortRanges(ports)
}

const listTitles = (ends: readonly EndElsewhere[]): string[] => [...new Set(ends.map(({ title }) => title))]

function formatEnds({ from, to }: Pick<ConnectionElsewhere, 'from' | 'to'>): string {
  const [sources, destinations] = [from, to].map(ends => listFirstTexts(listTitles(ends), PHRASES_LIMIT))
  return `${sources} → ${from.length === 1 && sources === destinations ? 'its own pods' : destinations}`
}

function toWorkloadRow(workload: WorkloadElsewhere): ElsewhereRow {
  const { title, uri, range } = workload
  const because = [{ text: 'a workload', place: { uri, range } }, ...describeFreedom(workload).map(text => ({ text }))]
  return { sign: '+', ports: '', text: title, names: [title], because }
}

function describeFreedom({ hostNetwork, unrestricted }: WorkloadElsewhere): string[] {
  if (hostNetwork) return [' with hostNetwork']
  return unrestricted.length > 1
    ? [' that no policy restricts']
    : unrestricted.map(side => ` whose ${side} no policy restricts`)
}
