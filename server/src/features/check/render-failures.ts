/** Reports the lines at which Helm fails once a user sets a switch of a policy template. */

import type { Finding } from '../../analyzers/contract/finding.ts'
import type { CheckOptions } from '../../api/problem.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import type { Task } from '../../base/task.ts'
import { type Gap, needsValues } from '../../cluster/gap.ts'
import type { SourceDocument } from '../../objects/source-documents.ts'
import { renderChartsOfFile } from '../../workspace/built-objects.ts'
import type { CheckedRelease } from '../../workspace/charts/checked-release.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { formatToggles } from './rendered-findings.ts'

/** Returns the failures that are located in one document of a chart's file, each with its fewest switches. */
export function* findRenderFailures(
  { uri, document: { document } }: SourceDocument,
  snapshot: Snapshot,
  options: CheckOptions,
): Task<Finding[]> {
  if (!snapshot.project().charts.isOfChart(resolvePath(uri))) return []
  const failures = (yield* renderChartsOfFile(snapshot, uri, options))
    .flatMap(listFailures)
    .filter(({ source }) => source.object.outer === document)
    .sort((a, b) => a.toggles.length - b.toggles.length)
  return distinctBy(failures, ({ source }) => source.span.start).map(({ description, source, toggles }) => ({
    rule: 'helm/render-fails',
    severity: 'warning',
    message: `Helm cannot render this template: ${description}. ${formatToggles(toggles)}`,
    at: { path: [], part: 'value', span: source.span },
  }))
}

/** A missing dependency may define the helper or the value, and a chart that already fails is reported as not read. */
function listFailures([usualRelease, ...releases]: readonly CheckedRelease[]) {
  if (usualRelease?.target.gaps.some(isBroken)) return []
  return releases
    .filter(
      ({ isAlone, target }) => isAlone && !target.gaps.some(gap => needsValues(gap) || gap.cause.type === 'dependency'),
    )
    .flatMap(({ target, toggles }) =>
      target.gaps.flatMap(({ cause }) =>
        cause.type === 'failure' && cause.mistake ? { ...cause.mistake, toggles } : [],
      ),
    )
}

const isBroken = (gap: Gap): boolean =>
  gap.cause.type === 'dependency' || (gap.cause.type === 'failure' && !needsValues(gap))
