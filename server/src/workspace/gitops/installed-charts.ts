/** A folder or a kustomization can have HelmReleases and Applications without being part of an entry point. */

import { memoizeByObject } from '../../base/memoize.ts'
import { createReuse, type Reuse } from '../../base/reuse.ts'
import { mapTask, type Task } from '../../base/task.ts'
import type { Gap } from '../../cluster/gap.ts'
import { IN_TARGET } from '../../cluster/gap.ts'
import { identityOfGap } from '../gap-inputs.ts'
import type { Build } from '../kustomize/resource.ts'
import type { Target } from '../target.ts'
import { type Application, type Context, formatDeployerTitle } from './application.ts'
import { findGeneratedObject, type Tools } from './follow.ts'
import { findApplicationObjects, readApplications } from './read-applications.ts'

/** Adds the objects of the downloaded charts that a target installs. All its other applications become gaps. */
export function* withApplications(target: Target, tools: () => Tools, reuse: Reuse): Task<Target> {
  if (findApplicationObjects(target).length === 0) return target
  const key = `${target.source} ${target.path}`
  const createContext = ({ title }: Application): Context => ({
    ...tools(),
    reuse: reuse(`application ${key} ${title}`, [], createReuse),
    find: wanted => findGeneratedObject(target, wanted) ?? objectsByTitle(target).get(wanted),
  })
  const readLocalApplications = (build: Build) =>
    findApplicationObjects(build)
      .flatMap(object => readApplications(object, tools()))
      .filter(({ cluster }) => cluster === '')

  const applications = readLocalApplications(target).map(
    application => application.resolve?.(createContext(application)) ?? application,
  )
  const installed = yield* mapTask(
    applications.filter(({ isDownloaded }) => isDownloaded),
    application => application.apply(createContext(application)),
  )
  const gaps = [
    ...applications.flatMap(({ gap }) => gap ?? []),
    ...installed.flatMap(readLocalApplications).map(toUnfollowedGap),
  ]
  if (gaps.length + installed.length === 0) return target

  const inputs = [target, ...installed, ...gaps.flatMap(identityOfGap)]
  return reuse(`applications ${key}`, inputs, () => ({
    ...target,
    resources: [...target.resources, ...installed.flatMap(({ resources }) => resources)],
    gaps: [...target.gaps, ...gaps, ...installed.flatMap(applied => applied.gaps)],
    files: new Set([...target.files, ...installed.flatMap(({ files }) => files)]),
    assumptions: [...new Set([...target.assumptions, ...installed.flatMap(({ assumptions = [] }) => assumptions)])],
  }))
}

/** Only an entry point follows the applications that a chart prints. */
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
