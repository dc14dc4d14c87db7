import type { Analyzer } from '../../analyzers/contract/analyzer.ts'
import { analyzers } from '../../analyzers/index.ts'
import { objectsOfDocument } from '../../analyzers/objects.ts'
import type { CoverageOptions } from '../../api/coverage.ts'
import type { CheckOptions } from '../../api/problem.ts'
import type { Position, Range } from '../../api/text.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { formatMore } from '../../base/wording.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { rangeOfPlace } from '../../objects/ranges.ts'
import { createCheckContext, type FeatureOptions } from '../../workspace/feature-options.ts'
import { type SupportedObject, supportedObjects } from '../../workspace/snapshot/supported-objects.ts'
import type { OpenTarget } from '../../workspace/target-selection/open-target.ts'
import { readObjectName } from '../../workspace/targets/resource.ts'
import type { StreamDocument, YamlStream } from '../../yaml/document.ts'
import { displayText, hasPlaceholder } from '../../yaml/placeholder.ts'
import { computeCoverage } from '../query/coverage.ts'
import { formatCoveragePhrase } from '../query/coverage-rows.ts'
import { filterPolicies, findDeployedObjectsAt } from './deployed-objects.ts'

export interface LensPlace {
  range: Range
  /** What a click on the object's summary opens. */
  summaryLeadsTo: 'question' | 'coverage' | 'bindings'
}

/**
 * Returns a code lens position for each object that can be queried. Unlike the lens titles, the positions do not depend
 * on other objects.
 */
export const findLensPlaces = (uri: string, stream: YamlStream, options: CheckOptions = {}): LensPlace[] =>
  stream.documents.flatMap(document => {
    const policies = supportedObjects(uri, document, options).filter(
      ({ object, analyzer }) => hasKind(object, analyzer) && analyzer.editing.answersRequests,
    )
    if (policies.length === 0) return findLensesForTemplatedKinds(uri, document)
    return policies.map(({ object, analyzer }) => ({
      range: startOf(object),
      summaryLeadsTo: findSummaryTarget(object, analyzer),
    }))
  })

/**
 * Returns the lens positions for templates whose kind is only known after rendering, such as either ClusterRole or
 * Role.
 */
function findLensesForTemplatedKinds(uri: string, streamDocument: StreamDocument): LensPlace[] {
  const { template, text } = streamDocument.document
  const isInText = ({ group, kinds }: Analyzer) => text.includes(`${group}/`) && kinds.some(kind => text.includes(kind))
  if (!template || !analyzers.some(analyzer => analyzer.storage && isInText(analyzer))) return []
  return objectsOfDocument(uri, streamDocument)
    .filter(({ kind, outerPath }) => outerPath.length === 0 && (kind === undefined || hasPlaceholder(kind)))
    .map(object => ({ range: startOf(object), summaryLeadsTo: 'question' }))
}

function findSummaryTarget({ kind }: KubernetesObject, analyzer: Analyzer): LensPlace['summaryLeadsTo'] {
  if (analyzer.id === 'audit-policy') return 'coverage'
  return kind === 'Role' || kind === 'ClusterRole' ? 'bindings' : 'question'
}

/** Returns a short summary of an object's effect for its code lens, or undefined if nothing is certain. */
export function summarizePolicy(
  { object, analyzer }: SupportedObject,
  options: FeatureOptions & CoverageOptions,
): string | undefined {
  const hasCoverage =
    analyzer.id === 'audit-policy' && object.root.end - object.root.start <= DISPLAY_LIMITS.coverageLensLength
  const coverage = hasCoverage ? computeCoverage([object], options) : undefined
  const summary = coverage
    ? formatCoveragePhrase(coverage)
    : analyzer.editing.summary(object, createCheckContext(options, analyzer, object))
  return summary && displayText(summary)
}

/** Summarizes the policies that a template renders at a position. */
export function summarizeRenderedPolicy(
  at: StreamDocument,
  position: Position,
  options: FeatureOptions & { deployed: OpenTarget },
): string | undefined {
  const { deployed } = options
  const [first, ...others] = filterPolicies(deployed, findDeployedObjectsAt(deployed, at, position))
  const summary = first && summarizePolicy(first, options)
  if (!summary || others.length === 0) return summary
  return `${readObjectName(first.object).name}: ${summary} · ${formatMore(others.length, 'object')}`
}

/**
 * Checks whether an object's kind is fully typed. Code lenses shift the text below them, so they must not flicker while
 * the user types the kind.
 */
const hasKind = ({ apiVersion = '', kind = '' }: KubernetesObject, { group, kinds }: Analyzer): boolean =>
  kinds.includes(kind) || !apiVersion.startsWith(group)

/**
 * Returns an empty range at the object's first key. This also works for an object that is nested in another object as a
 * mapping.
 */
const startOf = (object: KubernetesObject): Range => {
  const { start } = rangeOfPlace(object, { path: object.path, part: 'value' })
  return { start, end: start }
}
