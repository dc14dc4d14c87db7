/** Combines the evaluations of a helmfile whose conditions depend on unknown values. */

import { distinctBy } from '../../base/distinct-by.ts'
import { helmValueAt } from '../../helm/model/value.ts'
import {
  describeConditions,
  type Exploration,
  formatKeys,
  listDifferences,
  mergeByOutcome,
  printValuesAt,
} from '../outcomes.ts'
import type { Unknown } from '../plan.ts'
import { groupBySource } from '../unknowns.ts'
import { listPlaceholderSources, mergeSources } from '../values-sources.ts'
import type { Evaluation } from './environment.ts'
import type { EvaluatedRelease } from './releases.ts'
import { toPlaceholderValues } from './unknown-values.ts'
import { toLayer } from './yaml-values.ts'

/** The same release has the same key in each outcome. A number tells apart those that one loop prints with unknown names. */
function addKeys(releases: readonly EvaluatedRelease[]): Map<string, EvaluatedRelease> {
  const groups = Map.groupBy(releases, ({ release: { origin, name } }) => `${origin.file.path} ${name ?? origin.start}`)
  return new Map([...groups].flatMap(([key, group]) => group.map((evaluated, i) => [`${key} ${i}`, evaluated])))
}

/** A release in each outcome. It is null where the outcome lacks it, and undefined where the outcome installs nothing. */
type Row = readonly (EvaluatedRelease | null | undefined)[]

/** Only the conditions that decide this release count, and the values at the paths that they decide. */
function describeRow(row: Row, paths: readonly (readonly string[])[], explored: Exploration<Evaluation>): Unknown {
  const results = row.map(variant => {
    if (!variant) return variant === null ? '' : undefined
    const { chart, namespace, context, isDisabled } = variant.release
    // A diff sees a new version of the chart by itself.
    const hasOtherChart = row.some(each => each && JSON.stringify(each.release.chart) !== JSON.stringify(chart))
    const fields = [hasOtherChart && chart, namespace, context, isDisabled]
    return JSON.stringify(fields) + printValuesAt(mergeSources(variant.sources), paths)
  })
  const condition = describeConditions(explored, results)
  // The branches that were not tried are only known by their text.
  const untried = explored.isComplete ? '' : (row.find(Boolean)?.release.origin.file.text() ?? '')
  return { ...condition, text: condition.text + untried.replace(/^[ \t]*#(?!.*\{\{).*\n/gm, '') }
}

function mergeVariants(first: EvaluatedRelease, row: Row, explored: Exploration<Evaluation>): EvaluatedRelease {
  const variants = row.flatMap(variant => variant ?? [])
  const isInAll = explored.isComplete && !row.includes(null)
  const releases = variants.map(({ release }) => release)
  const { namespace, context } = first.release
  const isUniform = new Set(releases.map(({ chart, isDisabled }) => JSON.stringify([chart, isDisabled]))).size === 1
  const merged = variants.map(({ sources }) => mergeSources(sources))
  const paths = isInAll && isUniform ? merged.flatMap(values => listDifferences(merged[0], values)) : [[]]
  // A placeholder only affects the fields that print it, and an unknown source all policies that read it.
  const isText = (path: readonly string[]) =>
    path.length > 0 &&
    formatKeys([path])?.[0] === path.join('.') &&
    merged.every(values => typeof (helmValueAt(values, path) ?? '') === 'string')
  const textKeys = formatKeys(paths.filter(isText)) ?? []
  const condition = {
    ...describeRow(row, paths, explored),
    keys: formatKeys(paths.filter(path => !isText(path))),
    affectsAllObjects: !isInAll || !isUniform,
  }
  const release = {
    ...first.release,
    decidingInputs: [...new Set(releases.flatMap(({ decidingInputs = [] }) => decidingInputs))],
    values: [...first.release.values, ...(textKeys.length > 0 ? [toLayer(toPlaceholderValues(textKeys))] : [])],
    namespace: releases.every(variant => variant.namespace === namespace) ? namespace : undefined,
    context: releases.every(variant => variant.context === context) ? context : undefined,
    isDisabled: isInAll && releases.every(({ isDisabled }) => isDisabled),
    unknown: [
      ...mergeByOutcome(
        explored,
        row.map(variant => variant?.release.unknown),
      ),
      ...(paths.length > 0 ? [condition] : []),
    ],
    placeholderSources: groupBySource(
      mergeByOutcome(
        explored,
        row.map(variant => (variant ? listPlaceholderSources(variant.sources) : undefined)),
      ),
    ),
  }
  return { ...first, release }
}

export function mergeOutcomes(explored: Exploration<Evaluation>): Evaluation {
  const { outcomes, isComplete } = explored
  const isPossible = ({ isAborted }: Evaluation) => !isAborted || outcomes.every(each => each.isAborted)
  const possible = outcomes.filter(isPossible)
  if (possible[0] && possible.length === 1 && isComplete) return possible[0]
  const keyed = outcomes.map(outcome =>
    isPossible(outcome) ? addKeys(outcome.releases.filter(({ isGuess }) => !isGuess)) : undefined,
  )
  const releases = [...new Set(keyed.flatMap(byKey => [...(byKey?.keys() ?? [])]))].flatMap(key => {
    const row = keyed.map(byKey => byKey && (byKey.get(key) ?? null))
    // A release with another chart in each outcome is listed with each of them.
    const firsts = distinctBy(
      row.flatMap(variant => variant ?? []),
      ({ release }) => JSON.stringify(release.chart),
    )
    return firsts.map(first => mergeVariants(first, row, explored))
  })
  const guesses = possible.flatMap(outcome => outcome.releases.filter(({ isGuess }) => isGuess))
  return { releases: [...releases, ...guesses], unread: possible.flatMap(({ unread }) => unread) }
}

/** A chart that unevaluated files name gets no further release. Its other releases get their unknowns instead. */
export function mergeGuesses(releases: readonly EvaluatedRelease[]): EvaluatedRelease[] {
  const chartOf = ({ release }: EvaluatedRelease) => JSON.stringify(release.chart)
  const byChart = Map.groupBy(releases, chartOf)
  return releases.flatMap(evaluated => {
    const siblings = byChart.get(chartOf(evaluated)) ?? []
    const guesses = siblings.filter(({ isGuess }) => isGuess)
    const isInstalled = siblings.some(({ isGuess, release }) => !isGuess && !release.isDisabled)
    if (evaluated.isGuess && (isInstalled || evaluated !== guesses[0])) return []
    const unknown = [evaluated, ...guesses].flatMap(({ release }) => release.unknown)
    return { ...evaluated, release: { ...evaluated.release, unknown } }
  })
}
