import type { Analyzer } from '../../analyzers/analyzer.ts'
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
import { readObjectName } from '../../workspace/kustomize/resource.ts'
import { type SupportedObject, supportedObjects } from '../../workspace/supported-objects.ts'
import type { OpenTarget } from '../../workspace/target-selection/open-target.ts'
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
 * The places of the code lenses. There is one for each object that answers requests. Their places do not depend on
 * other objects, unlike their titles.
 */
export const findLensPlaces = (uri: string, stream: YamlStream, options: CheckOptions = {}): LensPlace[] =>
  stream.documents.flatMap(document => {
    const policies = supportedObjects(uri, document, options).filter(
      ({ object, analyzer }) => hasKind(object, analyzer) && analyzer.editing.forms.length > 0,
    )
    if (policies.length === 0) return findPlacesOfOpenKinds(uri, document)
    return policies.map(({ object, analyzer }) => ({
      range: startOf(object),
      summaryLeadsTo: findSummaryTarget(object, analyzer),
    }))
  })

/** The lenses of a template that only says at rendering which kind of policy it is, such as a ClusterRole or else a Role. */
function findPlacesOfOpenKinds(uri: string, streamDocument: StreamDocument): LensPlace[] {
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

/** What an object does, in a few words; undefined if nothing is certain. */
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

/** The same for what a template prints at a position. */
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

/** Links move the text below them, so they do not come and go while a new object gets its kind. */
const hasKind = ({ apiVersion = '', kind = '' }: KubernetesObject, { group, kinds }: Analyzer): boolean =>
  kinds.includes(kind) || !apiVersion.startsWith(group)

/** The object's first key, in the containing object if that embeds it as a mapping. */
const startOf = (object: KubernetesObject): Range => {
  const { start } = rangeOfPlace(object, { path: object.path, part: 'value' })
  return { start, end: start }
}
