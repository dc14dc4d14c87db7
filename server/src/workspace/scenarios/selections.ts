/** Chooses the deployments that a question is about. */
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize, once } from '../../base/memoize.ts'
import { createReuse } from '../../base/reuse.ts'
import { onceTask, type Task } from '../../base/task.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { embeddedObjects } from '../built-objects.ts'
import type { Cluster } from '../cluster.ts'
import { identityOf } from '../combinations.ts'
import type { Deployment } from '../deployments.ts'
import { withDeployers } from '../kustomize/deployers.ts'
import { type Resource, withUnknownChange } from '../kustomize/resource.ts'
import type { Snapshot } from '../snapshot.ts'
import { type Subject, subjectFinder } from './subjects.ts'

/** Deployments that share a cluster, with some of their optional parts. */
export interface Selection {
  /** Each object, with the path of the deployment or the optional part that has to be applied to get it. */
  sources: ReadonlyMap<KubernetesObject, string>
  cluster(): Cluster
}

export interface Selections {
  /** Those to compare for a question. Each contains the subjects, if any file does. */
  about(subjects: readonly Subject[]): Selection[]
  /** Everything at once. */
  together(): Selection
  /** A source of objects that may concern the subjects, and that is not known. */
  missing(subjects: readonly Subject[]): string | undefined
  /** The paths of the deployments that contain the subjects. */
  homesOf(subjects: readonly Subject[]): string[]
  /** There are only plain files, and they can only be applied in one way. */
  isAsWritten: boolean
}

export const selectionsOf = (snapshot: Snapshot): Task<Selections> => snapshot.memo(selectOnce)()

const selectOnce = (snapshot: Snapshot) => onceTask(() => readSelections(snapshot))

function* readSelections(snapshot: Snapshot): Task<Selections> {
  const found = yield* snapshot.deployments()
  const deployers = snapshot.project().deployers()
  const all = withDeployers(found.all.map(withUnreadPatch), deployers)
  const sets = found.sets.map(set => set.map(one => all[found.all.indexOf(one)] as Deployment))
  const isAsWritten = sets.length === 1 && deployers.length === 0 && all.every(({ source }) => source === 'files')
  const findHomes = once(() => subjectFinder(all))
  const homesOf = (subject: Subject) => (isAsWritten ? [] : findHomes()(subject))
  const select = (deployments: readonly Deployment[], isWanted: (optional: string) => boolean): Selection => {
    const sources = sourcesIn(deployments, isWanted)
    const read = () => snapshot.reader.read([...sources.keys(), ...snapshot.memo(embeddedObjects)], '', createReuse())
    return { sources, cluster: isAsWritten ? snapshot.written : once(read) }
  }
  const withOptions = memoize((key: string): Selection[] => {
    const [number, added, needed] = JSON.parse(key) as [number, number[], string[]]
    const deployments = [...added.flatMap(i => all[i] ?? []), ...(sets[number] ?? [])]
    const least = select(deployments, optional => needed.includes(optional))
    // One policy can allow what another one denies, so each also counts alone.
    const parts = optionalPolicies(deployments).filter(part => !needed.includes(part))
    const alone = (parts.length > 1 ? parts.slice(0, INPUT_LIMITS.alternatives) : []).map(part =>
      select(deployments, one => one === part || needed.includes(one)),
    )
    const most = select(deployments, () => true)
    return most.sources.size > least.sources.size ? [least, most, ...alone] : [least]
  })
  const isEachTried = optionalPolicies(all).length <= INPUT_LIMITS.alternatives
  return {
    isAsWritten,
    about(subjects) {
      const allHomes = subjects.map(homesOf)
      return sets.flatMap((set, number) => {
        // A question about a pod of overlays/prod is not about clusters without that overlay.
        const homes = allHomes.flatMap(
          some => some.find(({ deployment }) => set.includes(deployment)) ?? some.slice(0, 1),
        )
        const added = homes.flatMap(({ deployment }) => (set.includes(deployment) ? [] : all.indexOf(deployment)))
        return withOptions(JSON.stringify([number, added, homes.flatMap(({ optional }) => optional ?? [])]))
      })
    },
    together: once(() => select(all, () => true)),
    missing(subjects) {
      if (!isEachTried && subjects.some(({ type }) => type === 'pods')) return 'files that no kustomization names'
      const homes = subjects.map(homesOf)
      const isKnown = homes.length > 0 && homes.every(some => some.length > 0)
      const concerned = isKnown ? homes.flat().map(({ deployment }) => deployment) : all
      return found.isComplete ? concerned.find(({ missing }) => missing !== undefined)?.missing : 'further overlays'
    },
    homesOf: subjects => subjects.flatMap(homesOf).map(({ deployment }) => deployment.path),
  }
}

function withUnreadPatch(deployment: Deployment): Deployment {
  const { unreadPatchIn: folder, resources } = deployment
  return folder === undefined
    ? deployment
    : { ...deployment, resources: resources.map(one => withUnknownChange(one, folder)) }
}

const optionalPolicies = (deployments: readonly Deployment[]): string[] => [
  ...new Set(
    deployments.flatMap(({ resources }) =>
      resources.flatMap(({ object, optional }) => (object.kind === 'NetworkPolicy' ? (optional ?? []) : [])),
    ),
  ),
]

/** If several deployments have an object, the first counts, and optional parts come last. */
function sourcesIn(deployments: readonly Deployment[], isWanted: (optional: string) => boolean): Selection['sources'] {
  const sources = new Map<KubernetesObject, string>()
  const owners = new Map<string | undefined, string>()
  const add = ({ object, optional }: Resource, { path }: Deployment) => {
    const [identity, source] = [object.memo(identityOf), optional ?? path]
    if (identity !== undefined && (owners.get(identity) ?? source) !== source) return
    owners.set(identity, source)
    sources.set(object, source)
  }
  for (const deployment of deployments)
    for (const one of deployment.resources) if (one.optional === undefined) add(one, deployment)
  for (const deployment of deployments)
    for (const one of deployment.resources)
      if (one.optional !== undefined && isWanted(one.optional)) add(one, deployment)
  return sources
}
