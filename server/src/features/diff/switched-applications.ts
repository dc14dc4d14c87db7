/** Finds the Flux and Argo CD applications that a change turns on or off, for example by moving one to archived/. */

import type { Diff, NotCompared } from '../../api/diff.ts'
import type { Task } from '../../base/task.ts'
import type { Version, Versions } from '../../objects/changes.ts'
import { createObjectChanges, formatKindAndName, mapVersions, otherVersion, VERSIONS } from '../../objects/changes.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { deployerKindOf } from '../../workspace/files/deployers.ts'
import { isInsideFolder, resolvePath } from '../../workspace/files/paths.ts'
import type { NestedApplication, Root } from '../../workspace/installed/roots.ts'
import type { Project } from '../../workspace/project/project.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { readObjectName } from '../../workspace/targets/resource.ts'
import { findChangedFiles } from './inputs/changed-files.ts'
import { listEntries } from './merge.ts'
import type { Omission } from './omissions/omission.ts'
import { actionOnVersion, hintOfObject, toNotCompared } from './omissions/omission.ts'
import type { DiffSettings } from './settings.ts'

const overlaps = (a: readonly string[], b: readonly string[]): boolean => a.some(name => b.includes(name))

function* listRoots(snapshot: Snapshot): Task<Root[]> {
  return (yield* snapshot.targets()).listRoots()
}

/**
 * Finds, for each version, the files with applications that a root reaches only in the other version. They would otherwise
 * become roots themselves, and seem to stay installed. A root that is added or removed decides nothing, because the
 * applications below it may be applied by hand.
 */
export function* findParkedFiles(snapshots: Versions<Snapshot>): Task<Versions<string[]>> {
  const allRoots = { before: yield* listRoots(snapshots.before), after: yield* listRoots(snapshots.after) }
  const findCounterparts = (root: Root, version: Version) =>
    allRoots[otherVersion(version)].filter(({ names }) => overlaps(names, root.names))
  const roots = mapVersions(version => allRoots[version].filter(root => findCounterparts(root, version).length > 0))
  return mapVersions(version => {
    const lostFiles = roots[otherVersion(version)].flatMap(root =>
      listLostFiles(root, findCounterparts(root, otherVersion(version))),
    )
    const candidates = followMovedFiles(new Set(lostFiles), version, snapshots)
    // A root in the parking folder does not keep its applications installed.
    const isParked = ({ ownFiles, reachedFiles }: Root) =>
      ownFiles.some(path => candidates.includes(path) && !reachedFiles.has(path))
    const activeRoots = roots[version].filter(root => !isParked(root))
    return candidates.filter(path => !activeRoots.some(({ reachedFiles }) => reachedFiles.has(path)))
  })
}

const listLostFiles = (root: Root, counterparts: readonly Root[]): string[] =>
  [...root.reachedFiles].filter(
    path => !counterparts.some(({ ownFiles, reachedFiles }) => reachedFiles.has(path) || ownFiles.includes(path)),
  )

/** Lists the files with applications that are at these paths, or are new and have an application of a path that is gone. */
function followMovedFiles(paths: ReadonlySet<string>, version: Version, snapshots: Versions<Snapshot>): string[] {
  const project = snapshots[version].project()
  const otherProject = snapshots[otherVersion(version)].project()
  const goneNames = [...paths].filter(path => !project.has(path)).flatMap(path => nameApplications(path, otherProject))
  const hasMoved = (path: string) => !otherProject.has(path) && overlaps(nameApplications(path, project), goneNames)
  return project.entryFiles().filter(path => paths.has(path) || hasMoved(path))
}

const nameApplications = (path: string, { resourcesAt }: Project): string[] =>
  resourcesAt(path).flatMap(({ object }) =>
    deployerKindOf(object) ? `${object.kind} ${readObjectName(object).name}` : [],
  )

/** Lists the applications that keep a diff without entries from saying "No change". */
export function* listSwitchedApplications(
  snapshots: Versions<Snapshot>,
  { completeFolders }: DiffSettings,
): Task<NotCompared[]> {
  const nested = (yield* findSwitchedApplications(snapshots)).map(({ item }) => item())
  if (nested.length > 0) return nested
  return [...(completeFolders ? listAddedOrRemovedApplications(snapshots) : []), ...(yield* listMovedRoots(snapshots))]
}

/** Flux applies a root by its folder. If the files lack that setting, another folder can be another cluster. */
function* listMovedRoots(snapshots: Versions<Snapshot>): Task<NotCompared[]> {
  const { nameOf, project } = snapshots.after
  const listKustomizations = (version: Version) =>
    findChangedFiles(snapshots, version).flatMap(file =>
      file.objects().filter(object => object.kind === 'Kustomization' && deployerKindOf(object)),
    )
  const objects = mapVersions(listKustomizations)
  const changes = createObjectChanges(objects)
  const folderOf = ({ uri }: KubernetesObject) => resolvePath(uri, '..')
  const moves = objects.after.flatMap(object => {
    const earlier = changes.counterpart('after', object)
    return earlier && folderOf(earlier) !== folderOf(object) ? { object, earlier } : []
  })
  // A folder that is new, while the earlier one is gone, has only been renamed.
  const hasApplications = (folder: string, { entryFiles }: Project) =>
    entryFiles().some(path => isInsideFolder(path, folder))
  const roots = moves.length > 0 ? yield* listRoots(snapshots.after) : []
  return moves
    .filter(({ object }) => !roots.some(({ reachedFiles }) => reachedFiles.has(resolvePath(object.uri))))
    .filter(
      ({ object, earlier }) =>
        hasApplications(folderOf(earlier), project()) || hasApplications(folderOf(object), snapshots.before.project()),
    )
    .map(({ object, earlier }) => {
      const subject = `${formatKindAndName(object)}, which was in ${nameOf(folderOf(earlier))}`
      return describeApplication(
        object,
        'after',
        { subject, about: 'whether its new folder is for another cluster' },
        snapshots,
      )
    })
}

/** Lists an application that only `version` applies in this way. */
function describeApplication(
  object: KubernetesObject,
  version: Version,
  { subject = formatKindAndName(object), ...fields }: { subject?: string } & Pick<Omission, 'about' | 'paths'>,
  snapshots: Versions<Snapshot>,
): NotCompared {
  const target = snapshots.after.nameOf(resolvePath(object.uri))
  const change = { action: actionOnVersion(version), subject }
  const hints = [hintOfObject(object, version, snapshots)]
  return toNotCompared({ target, change, why: 'outside-files', hints, ...fields }, snapshots)
}

/** In a part of a repository, an application can seem to be a root, whose folder may be applied by hand without it. */
function listAddedOrRemovedApplications(snapshots: Versions<Snapshot>): NotCompared[] {
  const applications = mapVersions(version =>
    findChangedFiles(snapshots, version).flatMap(file => file.objects().filter(deployerKindOf)),
  )
  const changes = createObjectChanges(applications)
  return VERSIONS.flatMap(version =>
    applications[version]
      .filter(object => !changes.counterpart(version, object))
      .map(object =>
        describeApplication(object, version, { about: 'whether its folder is also applied by hand' }, snapshots),
      ),
  )
}

/**
 * Lists the applications with a role, binding or policy that another application applies in only one version. A copy from
 * one root to another shows no effect if both seem to deploy to one cluster, but it must not be "No change".
 */
function* findSwitchedApplications(snapshots: Versions<Snapshot>) {
  const roots = { before: yield* listRoots(snapshots.before), after: yield* listRoots(snapshots.after) }
  const applications = mapVersions(version => roots[version].flatMap(root => root.listNestedApplications()))
  const { reader } = snapshots.after
  const listPolicyUris = ({ resources }: NestedApplication) =>
    resources.flatMap(({ object }) => (reader.policyOf(object)?.analyzer.storage ? object.uri : []))
  const hasParentIn = (version: Version, { parentNames }: NestedApplication) =>
    roots[version].some(({ applicationNames }) => overlaps(applicationNames, parentNames))
  return VERSIONS.flatMap(version =>
    applications[version]
      .filter(application => !isAmong(application, applications[otherVersion(version)]))
      .map(application => {
        const { object, parentNames } = application
        const subject = `${formatKindAndName(object)} ${version === 'after' ? 'to' : 'from'} ${parentNames[0]}`
        const about = 'whether it is also applied by hand'
        const paths = roots[version].map(({ ownFiles, reachedFiles }) => new Set([...ownFiles, ...reachedFiles]))
        return {
          item: () => describeApplication(object, version, { subject, about, paths }, snapshots),
          uri: object.uri,
          policyUris: listPolicyUris(application),
          isParentSwitched: !hasParentIn(otherVersion(version), application),
        }
      })
      .filter(({ policyUris }) => policyUris.length > 0),
  )
}

/**
 * Lists the applications whose root is added or removed, unless `known` has them or their objects. Without the root, they count as applied
 * by hand, so no comparison shows a change.
 */
export function* listSwitchedRoots(snapshots: Versions<Snapshot>, known: Diff): Task<NotCompared[]> {
  const listedUris = new Set(
    listEntries(known).flatMap(({ location, relatedLocations = [] }) =>
      [location, ...relatedLocations].map(({ uri }) => uri),
    ),
  )
  return (yield* findSwitchedApplications(snapshots))
    .filter(({ uri }) => !known.notCompared.some(({ location }) => location?.uri === uri))
    .filter(({ isParentSwitched, policyUris }) => isParentSwitched && !policyUris.some(uri => listedUris.has(uri)))
    .map(({ item }) => item())
}

/** Whether a list has the same application below the same parent. */
const isAmong = ({ names, parentNames }: NestedApplication, applications: readonly NestedApplication[]): boolean =>
  applications.some(candidate => overlaps(candidate.parentNames, parentNames) && overlaps(candidate.names, names))
