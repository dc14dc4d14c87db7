import { findAnalyzer } from '../../analyzers/find-analyzer.ts'
import { analyzers } from '../../analyzers/index.ts'
import type { CheckOptions } from '../../api/problem.ts'
import { memoize, memoizeByObject, once } from '../../base/memoize.ts'
import { flatMapTask, onceTask, type Task } from '../../base/task.ts'
import { clusterOf, clusterPart } from '../../cluster/cluster.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { SourceDocument } from '../../objects/source-documents.ts'
import { readProject } from '../kustomize/project.ts'
import type { Resource } from '../kustomize/resource.ts'
import { type Subject, subjectFinder } from './subjects.ts'
import type { Contents } from './target-namespaces.ts'
import { combineUnits, identityOf, readUnits, type Unit } from './units.ts'

/** One cluster that the files can describe. */
export interface Variant {
  /** Each object, with the overlay, folder or file that has to be applied to get it. */
  sources: ReadonlyMap<KubernetesObject, string>
  contents(): Contents
}

export interface Variants {
  /** Those to compare for a question. Each contains the subjects, if any file does. */
  about(subjects: readonly Subject[]): Task<Variant[]>
  /** The files without the changes of kustomize. */
  asWritten: Variant
  /** Everything at once. */
  together(): Variant
  /** A source of objects that may concern the subjects, and that is not known. */
  missing(subjects: readonly Subject[]): string | undefined
}

/** The number of objects in all variants together that can be compared in a few seconds. */
const MAX_OBJECTS = 300_000
/** The number of optional files and folders with NetworkPolicies that are each tried alone. */
const MAX_ALONE = 30

/** undefined if the files can only be applied in one way, as they are. */
function* readChoices(documents: readonly SourceDocument[]) {
  const project = readProject(documents)
  if (project.overlays.length === 0 && project.plainFiles.length < 2) return undefined
  const units = yield* readUnits(project)
  const size = units.reduce((sum, { resources }) => sum + resources.length, 1)
  const { sets, isComplete } = yield* combineUnits(units, Math.max(2, MAX_OBJECTS / size))
  if (project.overlays.length + project.deployers.length === 0 && sets.length < 2) return undefined
  const optional = new Set(
    units.flatMap(({ resources }) =>
      resources.flatMap(one => (one.object.kind === 'NetworkPolicy' && one.optional) || []),
    ),
  )
  return { units, sets, isComplete, isEachTried: optional.size <= MAX_ALONE, homesOf: subjectFinder(units) }
}

const choicesOf = memoizeByObject((documents: readonly SourceDocument[]) => onceTask(() => readChoices(documents)))

export function* createVariants(given: Contents, options: Pick<CheckOptions, 'bucketPermission'>): Task<Variants> {
  const choices = given.documents && (yield* choicesOf(given.documents)())
  const asWritten: Variant = { sources: new Map(), contents: () => given }
  if (!choices)
    return {
      asWritten,
      about: () => flatMapTask([asWritten], one => [one]),
      together: () => asWritten,
      missing: () => undefined,
    }
  const { units, sets, isComplete, isEachTried, homesOf } = choices
  const read = contentsReader(given, options)
  const toVariant = (sources: Variant['sources']): Variant => ({
    sources,
    contents: once(() => read([...sources.keys()])),
  })
  const known = new Map<string, Variant[]>()
  return {
    asWritten,
    about(subjects) {
      const allHomes = subjects.map(homesOf)
      return flatMapTask(sets.entries(), ([number, set]) => {
        // A question about a pod of overlays/prod is not about clusters without that overlay.
        const homes = allHomes.flatMap(all => all.find(({ unit }) => set.includes(unit)) ?? all.slice(0, 1))
        const added = homes.map(({ unit }) => unit).filter(unit => !set.includes(unit))
        const needed = homes.flatMap(({ optional }) => optional ?? [])
        const key = JSON.stringify([number, added.map(({ path }) => path), needed])
        if (!known.has(key)) {
          const least = sourcesIn([...added, ...set], optional => needed.includes(optional))
          const most = sourcesIn([...added, ...set], () => true)
          // One policy can allow what another one denies, so each also counts alone.
          const parts = new Set(
            [...most].flatMap(([one, part]) => (one.kind === 'NetworkPolicy' && !least.has(one) ? [part] : [])),
          )
          const alone = (parts.size > 1 ? [...parts] : [])
            .slice(0, MAX_ALONE)
            .map(part => sourcesIn([...added, ...set], one => one === part || needed.includes(one)))
          known.set(key, (most.size > least.size ? [least, most, ...alone] : [least]).map(toVariant))
        }
        return known.get(key) ?? []
      })
    },
    together: once(() => toVariant(sourcesIn(units, () => true))),
    missing(subjects) {
      if (!isEachTried && subjects.some(({ type }) => type === 'pods')) return 'files that no kustomization names'
      const homes = subjects.map(homesOf)
      const isKnown = homes.length > 0 && homes.every(all => all.length > 0)
      const concerned = isKnown ? homes.flat().map(({ unit }) => unit) : units
      return isComplete ? concerned.find(unit => unit.missing !== undefined)?.missing : 'further overlays'
    },
  }
}

/** If several files have an object, the first counts, and optional ones come last. */
function sourcesIn(units: readonly Unit[], isWanted: (optional: string) => boolean): Variant['sources'] {
  const sources = new Map<KubernetesObject, string>()
  const owners = new Map<string | undefined, string>()
  const add = ({ object, optional }: Resource, unit: Unit) => {
    const [identity, source] = [object.memo(identityOf), optional ?? unit.path]
    if (identity !== undefined && (owners.get(identity) ?? source) !== source) return
    owners.set(identity, source)
    sources.set(object, source)
  }
  for (const unit of units) for (const one of unit.resources) if (one.optional === undefined) add(one, unit)
  for (const unit of units)
    for (const one of unit.resources) if (one.optional !== undefined && isWanted(one.optional)) add(one, unit)
  return sources
}

const partOf = (object: KubernetesObject) => clusterPart([object])

/** Only the kinds of the given objects answer. Those that are evaluated alone, or are in strings, stay as they are. */
function contentsReader({ objects }: Contents, options: Pick<CheckOptions, 'bucketPermission'>) {
  const kept = objects.filter(({ analyzer, object }) => !analyzer.partitionKey || object.outerPath.length > 0)
  const asked = new Set(objects.map(({ analyzer }) => analyzer))
  const recognize = memoize((object: KubernetesObject) => {
    const analyzer = findAnalyzer(object, analyzers, options)
    return analyzer?.partitionKey && asked.has(analyzer) ? { object, analyzer } : undefined
  })
  return (built: readonly KubernetesObject[]): Contents => ({
    objects: [...built.map(recognize).filter(one => one !== undefined), ...kept],
    cluster: clusterOf(built.map(object => object.memo(partOf))),
  })
}
