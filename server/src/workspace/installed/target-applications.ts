/** Handles HelmReleases and Applications in folders and kustomizations that are not part of an entry point. */

import { memoizeByObject } from '../../base/memoize.ts'
import { createReuse, type Reuse } from '../../base/reuse.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { type Gap, IN_TARGET } from '../../cluster/gap.ts'
import { type Build, listReleases } from '../targets/resource.ts'
import type { Target } from '../targets/target.ts'
import {
  type Application,
  type Applied,
  asUnread,
  type Context,
  formatDeployerTitle,
  resolveApplication,
} from './application.ts'
import type { EntryPoints } from './entry-points.ts'
import { applyApplication, findGeneratedObject } from './follow.ts'
import { findApplicationObjects, readApplications } from './read-applications.ts'

/**
 * Adds the objects of each HelmRelease and Application in a target to that target, or else its gap. An application that
 * starts an entry point is skipped, because that entry point has its objects.
 */
export function* withApplications(
  target: Target,
  { tools, startsEntryPoint }: Pick<EntryPoints, 'tools' | 'startsEntryPoint'>,
  reuse: Reuse,
): Task<Target> {
  if (findApplicationObjects(target).length === 0) return target
  const cacheKey = `${target.source} ${target.path}`
  const createContext = ({ title, object }: Application): Context => ({
    ...tools(),
    reuse: reuse(`application ${cacheKey} ${title} ${object.uri} ${object.index}`, [], createReuse),
    find: objectTitle => findGeneratedObject(target, objectTitle) ?? objectsByTitle(target).get(objectTitle),
  })
  const readAll = (build: Build) =>
    findApplicationObjects(build)
      .flatMap(object => readApplications(object, tools()))
      .filter(application => !startsEntryPoint(application))
  const apply = (application: Application, isNested: boolean) => {
    const context = createContext(application)
    const resolved = resolveApplication(application, context)
    const isFollowed = !isNested && application.cluster === ''
    return applyApplication(isFollowed ? resolved : asUnfollowed(resolved), context)
  }
  const direct = yield* mapTask(readAll(target), application => apply(application, false))
  const nested = yield* mapTask(direct.flatMap(readAll), application => apply(application, true))
  const applied = [...direct, ...nested]
  return reuse(`applications ${cacheKey}`, [target, ...applied], () => addApplied(target, applied))
}

const addApplied = (target: Target, applied: readonly Applied[]): Target => ({
  ...target,
  resources: [...target.resources, ...applied.flatMap(({ resources }) => resources)],
  gaps: [...target.gaps, ...applied.flatMap(({ gaps }) => gaps)],
  releases: listReleases([target, ...applied]),
  files: new Set([...target.files, ...applied.flatMap(({ files }) => files)]),
  assumptions: [...new Set([...target.assumptions, ...applied.flatMap(({ assumptions = [] }) => assumptions)])],
})

/**
 * Turns an application into a gap, because only entry points follow applications recursively, or into other clusters. The
 * gap for another cluster has no objects in this one, so only a diff reads it.
 */
function asUnfollowed(application: Application): Application {
  const { title, cluster } = application
  const unreachedGap: Gap = {
    id: `unreached ${title}`,
    title: `the objects of ${title}`,
    why: 'not-applied',
    message: 'no entry point reaches it',
    cause: { type: 'unsupported' },
    scope: IN_TARGET,
  }
  const unread = asUnread(application, unreachedGap)
  return cluster === '' ? unread : { ...unread, gap: { ...unread.gap, scope: { ...unread.gap.scope, kinds: [] } } }
}

const objectsByTitle = memoizeByObject(
  ({ resources, generated = [] }: Target) =>
    new Map(
      [...resources, ...generated].flatMap(({ object, optional }) =>
        optional === undefined ? [[formatDeployerTitle(object), object] as const] : [],
      ),
    ),
)
