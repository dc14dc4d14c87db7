import { analyzers } from '../../analyzers/index.ts'
import type { ReachDraft, ReachScope } from '../../analyzers/reach.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import type { Reach, ReachOptions } from '../../api/reach.ts'
import type { SourceText } from '../../api/text.ts'
import { memoize } from '../../base/memoize.ts'
import { runSync, type Task } from '../../base/task.ts'
import { listAnd } from '../../base/wording.ts'
import type { Workload } from '../../cluster/workload.ts'
import { FILES_NAMESPACE } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { sourceOf } from '../../objects/object.ts'
import { rangeFinder } from '../../objects/ranges.ts'
import { readAllContents } from '../../workspace/document-contents.ts'
import { versionsOf } from '../../workspace/options.ts'
import { changedIn, networkDifference, unknownPart } from '../../workspace/scenarios/differences.ts'
import type { Subject } from '../../workspace/scenarios/subjects.ts'
import { contentsIn, WITH_BRANCHES } from '../../workspace/scenarios/target-namespaces.ts'
import { certainContents } from '../../workspace/scenarios/template-cases.ts'
import { createVariants } from '../../workspace/scenarios/variants.ts'
import { formatPlace } from '../../yaml/path.ts'
import type { Answering } from './explain.ts'

/** The connections that are allowed between the workloads in the files, with the policies and rules that decide. */
export const reach = (texts: readonly SourceText[], options: ReachOptions = {}): Reach =>
  createReach(texts, options).ask(options)

export type ReachedWorkload = Pick<Workload, 'namespace' | 'kind' | 'name'>

/** Reads the files only once, for several scopes. */
export function createReach(texts: readonly SourceText[], options: ExplainOptions = {}) {
  const contents = readAllContents(texts)
  const { cluster } = contentsIn(runSync(createVariants(contents, options)).together().contents(), options.namespace)
  return {
    /** Workloads that can be the scope. */
    workloads: cluster.workloads satisfies readonly ReachedWorkload[],
    ask: (scope: Pick<ReachOptions, 'workload'>, mostConnections = Number.POSITIVE_INFINITY): Reach =>
      runSync(reachOf(contents, { ...options, ...scope }, mostConnections)),
  }
}

/** The number of connections that take a few seconds. People read much shorter lists. */
export const READABLE = 100_000

/** For objects that are already parsed. */
export function* reachOf(
  { placed, ...contents }: Answering,
  options: ReachOptions,
  mostConnections: number,
): Task<Reach> {
  const { kubernetesVersion, featureGates = {}, namespace } = options
  const variants = yield* createVariants(contents, options)
  const subjects = subjectsIn(options)
  const all = yield* variants.about(subjects)
  const variant =
    subjects.length === 0
      ? variants.together()
      : all.reduce((most, one) => (one.sources.size > most.sources.size ? one : most))
  const there = contentsIn(variant.contents(), namespace)
  const context = { version: versionsOf(kubernetesVersion).to, gates: featureGates, cluster: there.cluster }
  const analyzer = analyzers.find(({ reach }) => reach !== undefined)
  const own = there.objects.filter(found => found.analyzer === analyzer).map(({ object }) => object)
  const found = analyzer?.reach?.(own, context, { ...scopeOf(options), mostConnections })
  if (!found) return NOTHING
  const unknown =
    networkDifference(variant, all) ?? unknownPart(changedIn(variant, 'network-policy', []), variants.missing(subjects))
  const answer = withRanges(yield* found, placed ?? (object => object))
  const conditions = [
    ...(certainContents({ ...variant.contents(), documents: contents.documents }) ? [WITH_BRANCHES.condition] : []),
    ...(unknown ? [unknown.condition] : []),
  ]
  return conditions.length > 0 ? { ...answer, onlyIf: listAnd(conditions) } : answer
}

const NOTHING: Reach = {
  scope: '',
  ends: [],
  inScope: 0,
  matrix: [],
  verdicts: [],
  policies: [],
  rules: [],
  assumes: [],
  leftOut: 0,
}

/** Converts places to ranges. Walks the tree of each object only once. */
function withRanges(reach: ReachDraft, placed: NonNullable<Answering['placed']>): Reach {
  const standingOf = memoize((found: KubernetesObject) => {
    const object = placed(found)
    return { uri: object.uri, document: object.index, rangeOf: rangeFinder(object) }
  })
  const standing = (built: Pick<ReachDraft['policies'][number], 'object' | 'at'>) => {
    const { object, at } = sourceOf(built.object, built.at)
    const { rangeOf, ...place } = standingOf(object)
    return { ...place, range: rangeOf(at) }
  }
  return {
    ...reach,
    ends: reach.ends.map(end => {
      if (end.type === 'others') return end
      // If a literal begins with a spread, V8 gives each object a shape of its own, and lists read the ends a million times.
      const { object, at, type, ...own } = end
      return { type, ...own, ...standing({ object, at }) }
    }),
    policies: reach.policies.map(({ title, ...place }) => ({ title, ...standing(place) })),
    rules: reach.rules.flatMap(({ at, ...rule }) => {
      const object = reach.policies[rule.policy]?.object
      if (!object) return []
      const { uri, range } = standing({ object, at })
      return [{ ...rule, uri, range, path: formatPlace(object.outerPath, at) }]
    }),
  }
}

type ReachSelection = Omit<ReachScope, 'mostConnections'>

const EVERYTHING: ReachSelection = { title: '', isIn: () => true }

function subjectsIn({ workload }: Pick<ReachOptions, 'workload'>): Subject[] {
  const parts = workload?.split('/')
  return parts ? [{ type: 'pods', namespace: parts.length > 1 ? parts[0] : undefined, name: parts.at(-1) }] : []
}

/** The workloads that the options select. */
function scopeOf({ workload }: Pick<ReachOptions, 'workload'>): ReachSelection {
  if (workload === undefined) return EVERYTHING
  const [, whole] = /^([^/]+)\/\*$/.exec(workload) ?? []
  return whole === undefined ? oneWorkload(workload) : { title: whole, isIn: one => one.namespace === whole }
}

/** "shop/web", "shop/Deployment/web"; "web" in the namespace of the files. */
function oneWorkload(text: string): ReachSelection {
  const [namespace, ...rest] = text.includes('/') ? text.split('/') : [FILES_NAMESPACE, text]
  const name = rest.at(-1)
  const kind = rest.length > 1 ? rest[0] : undefined
  return {
    title: text,
    isIn: one => one.namespace === namespace && one.name === name && (kind === undefined || one.kind === kind),
  }
}
