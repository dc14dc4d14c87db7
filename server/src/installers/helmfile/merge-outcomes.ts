/** Combines the evaluations of a helmfile whose conditions depend on unknown values. */

import { distinctBy } from '../../base/distinct-by.ts'
import { groupBy } from '../../base/group-by.ts'
import { toJson } from '../../helm/model/format.ts'
import { createList, helmValueAt } from '../../helm/model/value.ts'
import { formatKeys, listDifferences } from '../outcomes.ts'
import { mergeSources } from '../values-sources.ts'
import type { Evaluation } from './environment.ts'
import type { EvaluatedRelease } from './releases.ts'
import { toPlaceholderValues } from './unknown-values.ts'
import { toLayer } from './yaml-values.ts'

/** The same release has the same key in each outcome. A number tells apart those that one loop prints with unknown names. */
function addKeys(releases: readonly EvaluatedRelease[]) {
  const groups = groupBy(releases, ({ release: { origin, name } }) => `${origin.file.path} ${name ?? origin.start}`)
  return [...groups].flatMap(([key, group]) => group.map((evaluated, i) => ({ ...evaluated, key: `${key} ${i}` })))
}

function mergeVariants(
  first: EvaluatedRelease,
  variants: readonly EvaluatedRelease[],
  isInAll: boolean,
): EvaluatedRelease {
  const releases = variants.map(({ release }) => release)
  const { origin, namespace, context } = first.release
  const isUniform = new Set(releases.map(({ chart, isDisabled }) => JSON.stringify([chart, isDisabled]))).size === 1
  const merged = variants.map(({ sources }) => mergeSources(sources))
  const paths = isInAll && isUniform ? merged.flatMap(values => listDifferences(merged[0], values)) : [[]]
  // A placeholder only affects the fields that print it, and an unknown source all policies that read it.
  const isText = (path: readonly string[]) =>
    path.length > 0 &&
    formatKeys([path])?.[0] === path.join('.') &&
    merged.every(values => typeof (helmValueAt(values, path) ?? '') === 'string')
  const textKeys = formatKeys(paths.filter(isText)) ?? []
  const differing = paths.flatMap(path => merged.map(values => helmValueAt(values, path) ?? null))
  const condition = {
    title: `an unknown condition in ${origin.file.path}`,
    text: origin.file.text() + toJson(createList(differing)),
    keys: formatKeys(paths.filter(path => !isText(path))),
    affectsAllObjects: !isInAll || !isUniform,
  }
  const release = {
    ...first.release,
    values: [...first.release.values, ...(textKeys.length > 0 ? [toLayer(toPlaceholderValues(textKeys))] : [])],
    namespace: releases.every(variant => variant.namespace === namespace) ? namespace : undefined,
    context: releases.every(variant => variant.context === context) ? context : undefined,
    isDisabled: isInAll && releases.every(({ isDisabled }) => isDisabled),
    unknown: [...releases.flatMap(({ unknown }) => unknown), ...(paths.length > 0 ? [condition] : [])],
  }
  return { ...first, release }
}

export function mergeOutcomes({ outcomes, isComplete }: { outcomes: Evaluation[]; isComplete: boolean }): Evaluation {
  const possible = outcomes.some(({ isAborted }) => !isAborted)
    ? outcomes.filter(({ isAborted }) => !isAborted)
    : outcomes
  if (possible[0] && possible.length === 1 && isComplete) return possible[0]
  const byKey = groupBy(
    possible.flatMap(({ releases }) => addKeys(releases)),
    ({ key }) => key,
  )
  // A release with another chart in each outcome is listed with each of them.
  const releases = [...byKey.values()].flatMap(variants =>
    distinctBy(variants, ({ release }) => JSON.stringify(release.chart)).map(first =>
      mergeVariants(first, variants, isComplete && variants.length === possible.length),
    ),
  )
  return { releases, unread: possible.flatMap(({ unread }) => unread) }
}
