/** A folder or a kustomization can have HelmReleases and Applications without being part of an entry point. */

import { memoizeByObject } from '../../base/memoize.ts'
import { createReuse, type Reuse } from '../../base/reuse.ts'
import { mapTask, type Task } from '../../base/task.ts'
import type { Gap } from '../../cluster/gap.ts'
import { IN_DEPLOYMENT } from '../../cluster/gap.ts'
import type { Deployment } from '../deployment.ts'
import { identityOfGap } from '../gap-inputs.ts'
import type { Build } from '../kustomize/resource.ts'
import { type Application, type Context, formatDeployerTitle } from './application.ts'
import { findGeneratedObject, type Tools } from './follow.ts'
import { findApplicationObjects, readApplications } from './read-applications.ts'

/** Adds the objects of the downloaded charts that a deployment installs. All its other applications become gaps. */
export function* withApplications(deployment: Deployment, tools: () => Tools, reuse: Reuse): Task<Deployment> {
  if (findApplicationObjects(deployment).length === 0) return deployment
  const key = `${deployment.source} ${deployment.path}`
  const createContext = ({ title }: Application): Context => ({
    ...tools(),
    reuse: reuse(`application ${key} ${title}`, [], createReuse),
    find: wanted => findGeneratedObject(deployment, wanted) ?? objectsByTitle(deployment).get(wanted),
  })
  const readLocalApplications = (build: Build) =>
    findApplicationObjects(build)
      .flatMap(object => readApplications(object, tools()))
      .filter(({ cluster }) => cluster === '')

  const applications = readLocalApplications(deployment).map(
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
  if (gaps.length + installed.length === 0) return deployment

  const inputs = [deployment, ...installed, ...gaps.flatMap(identityOfGap)]
  return reuse(`applications ${key}`, inputs, () => ({
    ...deployment,
    resources: [...deployment.resources, ...installed.flatMap(({ resources }) => resources)],
    gaps: [...deployment.gaps, ...gaps, ...installed.flatMap(applied => applied.gaps)],
    files: new Set([...deployment.files, ...installed.flatMap(({ files }) => files)]),
    assumptions: [...new Set([...deployment.assumptions, ...installed.flatMap(({ assumptions = [] }) => assumptions)])],
  }))
}

/** Only an entry point follows the applications that a chart prints. */
const toUnfollowedGap = ({ gap, title, object }: Application): Gap =>
  gap ?? {
    id: `unreached ${title}`,
    reason: `the objects of ${title} (no entry point reaches it)`,
    cause: { type: 'unsupported' },
    scope: IN_DEPLOYMENT,
    object,
  }

const objectsByTitle = memoizeByObject(
  ({ resources, generated = [] }: Deployment) =>
    new Map(
      [...resources, ...generated].flatMap(({ object, optional }) =>
        optional === undefined ? [[formatDeployerTitle(object), object] as const] : [],
      ),
    ),
)
