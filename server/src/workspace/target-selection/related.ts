/** Finds the targets that contribute relevant objects to a cluster. Target selection and the diff share this search. */

import type { Participant } from '../../analyzers/contract/reads.ts'
import { RENDERING } from '../../base/progress.ts'
import { mapPhase, mapTask, type Task } from '../../base/task.ts'
import type { ChartTarget, InstallableChart, ReleaseOptions } from '../charts/chart-target.ts'
import type { Target } from '../targets/target.ts'
import { deployForParticipants, inOtherNamespace } from './releases.ts'

interface RelatedSearch<Test> {
  charts: readonly InstallableChart[]
  /** The candidates that are built already. */
  built: readonly Target[]
  /** The kinds that can make a chart related. */
  kinds: readonly string[]
  /** Used to infer the namespace of a release. */
  participants: readonly Participant[]
  releaseOptions: ReleaseOptions
  /**
   * Creates the predicate for candidates. It receives all candidates, because roles can be aggregated across targets.
   */
  createTest(candidates: readonly Target[]): Test
}

interface Related<Test> {
  built: Target[]
  releases: ChartTarget[]
  /** undefined if there was no candidate. */
  test: Test | undefined
}

/**
 * Filters built targets and charts with the predicate from `search.createTest`. To save time, a chart is tested with
 * only its objects of `search.kinds`, and is fully rendered only if it passes.
 */
export function* findRelated<Test extends { isRelated(candidate: Target): boolean }>(
  search: RelatedSearch<Test>,
): Task<Related<Test>> {
  const { built, participants, releaseOptions } = search
  const partialReleases = yield* renderKinds(search)
  if (partialReleases.size + built.length === 0) return { built: [], releases: [], test: undefined }
  const test = search.createTest([...built, ...partialReleases.values()])
  const charts = [...partialReleases].flatMap(([chart, release]) => (test.isRelated(release) ? chart : []))
  const releases = yield* mapTask(charts, chart => deployForParticipants(chart, participants, releaseOptions))
  return { built: built.filter(test.isRelated), releases, test }
}

/** Renders a default release of each chart, limited to the objects of `kinds`. */
function* renderKinds({ charts, kinds, participants, releaseOptions }: RelatedSearch<unknown>) {
  const releases = yield* mapPhase(RENDERING, kinds.length > 0 ? charts : [], function* (chart) {
    const options = { ...inOtherNamespace(chart, participants, releaseOptions), onlyKinds: kinds }
    return [chart, yield* chart.deploy(options)] as const
  })
  return new Map(releases)
}
