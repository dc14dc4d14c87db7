/** Handles HelmReleases and Applications in folders and kustomizations that are not part of an entry point. */

import { memoizeByObject } from '../../base/memoize.ts'
import { createReuse, type Reuse } from '../../base/reuse.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { type Gap, IN_TARGET } from '../../cluster/gap.ts'
import { identityOfGap } from '../targets/gap-inputs.ts'
import type { Build } from '../targets/resource.ts'
import type { Target } from '../targets/target.ts'
import { type Application, type Applied, type Context, formatDeployerTitle } from './application.ts'
import { findGeneratedObject, type Tools, withUnknownSettings } from './follow.ts'
import { findApplicationObjects, readApplications } from './read-applications.ts'

/**
 * Expands the HelmReleases and Applications in a target. A downloaded chart is rendered, and its objects are added to the
 * target. A remote source that is not downloaded is recorded as a gap.
 */
export function* withApplications(target: Target, tools: () => Tools, reuse: Reuse): Task<Target> {
  if (findApplicationObjects(target).length === 0) return target
  const cacheKey = `${target.source} ${target.path}`
  const createContext = ({ title }: Application): Context => ({
    ...tools(),
    reuse: reuse(`application ${cacheKey} ${title}`, [], createReuse),
    find: objectTitle => findGeneratedObject(target, objectTitle) ?? objectsByTitle(target).get(objectTitle),
  })

  const applications = readLocalApplications(target, tools).map(
    application => application.resolve?.(createContext(application)) ?? application,
  )
  const downloaded = applications.filter(({ isDownloaded }) => isDownloaded)
  const releases = yield* mapTask(downloaded, function* (application) {
    const context = createContext(application)
    return withUnknownSettings(yield* application.apply(context), application, context)
  })
  // Applications that a downloaded chart renders are not expanded in turn.
  const nestedApplications = releases.flatMap(release => readLocalApplications(release, tools))
  const gaps = [...applications.flatMap(({ gap }) => gap ?? []), ...nestedApplications.map(toUnfollowedGap)]
  if (gaps.length === 0 && releases.length === 0) return target

  const cacheInputs = [target, ...releases, ...gaps.flatMap(identityOfGap)]
  return reuse(`applications ${cacheKey}`, cacheInputs, () => addReleases(target, releases, gaps))
}

/** Reads the applications that deploy to the cluster in which they are defined. */
const readLocalApplications = (build: Build, tools: () => Tools): Application[] =>
  findApplicationObjects(build)
    .flatMap(object => readApplications(object, tools()))
    .filter(({ cluster }) => cluster === '')

const addReleases = (target: Target, releases: readonly Applied[], gaps: readonly Gap[]): Target => ({
  ...target,
  resources: [...target.resources, ...releases.flatMap(({ resources }) => resources)],
  gaps: [...target.gaps, ...gaps, ...releases.flatMap(release => release.gaps)],
  files: new Set([...target.files, ...releases.flatMap(({ files }) => files)]),
  assumptions: [...new Set([...target.assumptions, ...releases.flatMap(({ assumptions = [] }) => assumptions)])],
})

/** Turns a nested application into a gap. Only entry points follow applications recursively. */
const toUnfollowedGap = ({ gap, title, object }: Application): Gap =>
  gap ?? {
    id: `unreached ${title}`,
    reason: `the objects of ${title} (no entry point reaches it)`,
    cause: { type: 'unsupported' },
    scope: IN_TARGET,
    object,
  }

const objectsByTitle = memoizeByObject(
  ({ resources, generated = [] }: Target) =>
    new Map(
      [...resources, ...generated].flatMap(({ object, optional }) =>
        optional === undefined ? [[formatDeployerTitle(object), object] as const] : [],
      ),
    ),
)
