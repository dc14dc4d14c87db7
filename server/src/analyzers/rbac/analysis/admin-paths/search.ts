/** Finds the shortest paths to cluster-admin in one cluster, with a breadth-first search backwards from the goal. */

import { memoizeByObject, once } from '../../../../base/memoize.ts'
import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import type { RbacIndex } from '../../evaluate/rbac-index.ts'
import type { IndexedBinding } from '../../model/model.ts'
import { createEntranceLister, type Entrance, GOAL, listNodeEntrances } from './entrances.ts'
import { createPermissionFinder } from './held-permissions.ts'
import { type Identity, listIdentities } from './identities.ts'
import { createJointStepLister } from './joint-steps.ts'
import { createRoleGainers } from './role-steps.ts'
import { createFolderDoubtFinder, type FindFolderDoubt, isOnlyAcrossFolders } from './separate-folders.ts'
import { isShownStep, type Step } from './step.ts'
import { isAdminStep, listSteps } from './steps.ts'

/** The first step of a path, and the rest of that path. */
export interface AdminPath {
  identity: Identity
  step: Step
  entrance: Entrance
  rest: AdminPath | undefined
  /** No step is only possible. */
  isCertain: boolean
  /** No step rests on an object that the files do not show. */
  isShown: boolean
}

export const listPathLinks = (path: AdminPath): AdminPath[] => {
  const links = [path]
  for (let link = path.rest; link; link = link.rest) links.push(link)
  return links
}

/** Returns the best path of any identity: a certain one if there is one, then one that the files show, and then the shortest. */
type FindPath = (identity: Identity, furtherSteps?: readonly Step[]) => AdminPath | undefined

export interface PathGraph {
  identities: readonly Identity[]
  /** Searches once, with all bindings. */
  findPath: FindPath
  /** Searches again, as if these bindings were deleted. */
  searchWithout(bindings: ReadonlySet<IndexedBinding>): FindPath
}

interface OpenEntrance {
  entrance: Entrance
  rest: AdminPath | undefined
  /** The entrances are opened in the order of preference. */
  order: number
}

export function createPathGraph(index: RbacIndex, cluster: ManifestIndex): PathGraph {
  const identities = listIdentities(index, cluster)
  const listed = new Set(identities)
  const createGainer = createRoleGainers(index)
  const computeSteps = (identity: Identity, grants: Identity['grants']) =>
    listSteps({
      index,
      cluster,
      grants,
      find: createPermissionFinder(grants),
      withRole: createGainer({ ...identity, grants }),
    })
  const allStepsOf = memoizeByObject((identity: Identity) => computeSteps(identity, identity.grants))
  const findDoubt = createFolderDoubtFinder(cluster)
  const entrances = once(() => ({ ...createEntranceLister(cluster), ofNodes: listNodeEntrances(cluster) }))
  const entrancesOf = (identity: Identity) => [
    ...entrances().ofIdentity(identity),
    ...(identity.namespace === undefined ? [] : entrances().ofNamespace(identity.namespace)),
  ]
  function searchWithout(bindings: ReadonlySet<IndexedBinding>): FindPath {
    const grantsOf = ({ grants }: Identity) => grants.filter(({ bound }) => !bound || !bindings.has(bound.binding))
    const ownStepsOf = memoizeByObject((identity: Identity) => {
      const grants = grantsOf(identity)
      return grants.length < identity.grants.length ? computeSteps(identity, grants) : allStepsOf(identity)
    })
    const stepsWith = (identity: Identity, partner: Identity) =>
      computeSteps(identity, [identity, partner].flatMap(grantsOf))
    const listJointSteps = createJointStepLister({ identities, stepsOf: ownStepsOf, stepsWith, entrancesOf })
    const stepsOf = memoizeByObject((identity: Identity) => [...ownStepsOf(identity), ...listJointSteps(identity)])
    const searchFor = (subjects: readonly Identity[]) => openEntrances(subjects, stepsOf, entrances(), findDoubt)
    const search = once(() => searchFor(identities))
    return (identity, furtherSteps = []) => {
      const steps = [...stepsOf(identity), ...furtherSteps]
      if (steps.length === 0) return undefined
      // A user with further groups can gain roles that the search has not seen.
      const hasUnseenGains = !listed.has(identity) && steps.some(({ gains }) => gains)
      return choosePath(identity, steps, hasUnseenGains ? searchFor([...identities, identity]) : search(), findDoubt)
    }
  }
  return { identities, findPath: searchWithout(new Set()), searchWithout }
}

function choosePath(
  identity: Identity,
  steps: readonly Step[],
  open: ReadonlyMap<string, OpenEntrance>,
  findDoubt: FindFolderDoubt,
): AdminPath | undefined {
  let best: (AdminPath & { rank: number }) | undefined
  for (const listedStep of steps) {
    const { entrance, rest, order = 0 } = open.get(listedStep.to) ?? {}
    if (!entrance) continue
    const step = (rest && listedStep.possibility === undefined && findDoubt(listedStep, rest)) || listedStep
    const isCertain = step.possibility === undefined && (rest?.isCertain ?? true)
    const isShown = isShownStep(step) && (rest?.isShown ?? true)
    const doubt = Number(!isCertain) + Number(!isOnlyAcrossFolders({ step, rest })) + Number(!isShown)
    // Of two steps through the same entrance, the one with fewer permissions is easier to follow.
    const rank = isAdminStep(step) ? -1 : order + doubt * open.size + Number(step.permissions.length > 1) / 2
    if (rank < (best?.rank ?? Infinity)) best = { identity, step, entrance, rest, isCertain, isShown, rank }
  }
  return best
}

/** Among the identities with equally long paths, admins are preferred, and then the subjects in the files. */
const rankInLevel = ({ step }: AdminPath): number => Number(!isAdminStep(step)) * 2 + Number(!step.grant.bound)

/** Opens the entrances of all identities that have a path: first the certain paths, then those that the files show, and then the others. */
function openEntrances(
  subjects: readonly Identity[],
  stepsOf: (identity: Identity) => readonly Step[],
  entrances: ReturnType<typeof createEntranceLister> & { ofNodes: readonly Entrance[] },
  findDoubt: FindFolderDoubt,
): ReadonlyMap<string, OpenEntrance> {
  const identities = new Set(subjects)
  // The loop also visits the identities that it adds.
  for (const identity of identities) for (const { gains } of stepsOf(identity)) if (gains) identities.add(gains)
  const waiting = Map.groupBy(
    [...identities].flatMap(identity => stepsOf(identity).map(step => ({ identity, step }))),
    ({ step }) => step.to,
  )
  const open = new Map<string, OpenEntrance>()
  const reached = new Set<Identity>()
  const openNamespaces = new Set<string | undefined>([undefined])
  const openAll = (candidates: readonly Entrance[], rest?: AdminPath): string[] =>
    candidates.flatMap(entrance => {
      if (open.has(entrance.key)) return []
      open.set(entrance.key, { entrance, rest, order: open.size })
      return entrance.key
    })
  function enter(path: AdminPath): string[] {
    const { namespace } = path.identity
    const ofNamespace = openNamespaces.has(namespace) ? [] : entrances.ofNamespace(namespace ?? '')
    openNamespaces.add(namespace)
    reached.add(path.identity)
    return openAll([...entrances.ofIdentity(path.identity), ...ofNamespace], path)
  }
  function spread(start: readonly string[], isUsable: (step: Step) => boolean): void {
    for (let keys = start; keys.length > 0;) {
      const arrivals = keys.flatMap(key => waiting.get(key) ?? []).filter(({ step }) => isUsable(step))
      keys = [...new Set(arrivals.map(({ identity }) => identity))]
        .flatMap(identity =>
          reached.has(identity) ? [] : (choosePath(identity, stepsOf(identity), open, findDoubt) ?? []),
        )
        .sort((a, b) => rankInLevel(a) - rankInLevel(b))
        .flatMap(enter)
    }
  }
  spread(openAll([{ key: GOAL }]), ({ possibility }) => possibility === undefined)
  openAll(entrances.ofNodes)
  spread([...open.keys()], isShownStep)
  spread([...open.keys()], () => true)
  return open
}

/** Lists the paths of the subjects that the files bind. A subject is left out if its path is that of one of its groups. */
export const listSubjectPaths = ({ identities, findPath }: PathGraph): AdminPath[] =>
  identities
    .filter(({ holder, grants }) => grants.some(grant => grant.bound && grant.holder === holder))
    .flatMap(identity => findPath(identity) ?? [])
    .filter(({ identity, step }) =>
      [step, ...step.permissions].some(({ grant }) => grant.bound && grant.holder === identity.holder),
    )
