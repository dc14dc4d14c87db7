/**
 * The model shared by Flux and Argo CD: an application builds one folder or chart, and applies the result to one
 * cluster.
 */

import type { Reuse } from '../../base/reuse.ts'
import { onceTask, type Task } from '../../base/task.ts'
import { elideVariables } from '../../base/wording.ts'
import { type Gap, type GapScope, isBuildError, scopeOfDestination } from '../../cluster/gap.ts'
import type { Budget } from '../../helm/model/failure.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { StructReader } from '../../objects/struct-reader.ts'
import type { ReleaseApis } from '../charts/apis.ts'
import { emptyKustomization, type Kustomization } from '../project/kustomization.ts'
import { listInputPaths, type Project } from '../project/project.ts'
import { type Build, readObjectName } from '../targets/resource.ts'
import { nameObjectSource } from '../targets/source-name.ts'
import type { Repository } from './repository.ts'

/** Each application ends as objects or as a gap. `applyApplication` turns both into a build, so that none is dropped. */
export type Application = ReadableApplication | UnreadApplication

export interface ApplicationIdentity {
  /** The Kustomization, HelmRelease, Application or ApplicationSet. */
  object: KubernetesObject
  /** For example "HelmRelease shop/db". Unique within a cluster. */
  title: string
  /** The destination cluster, or "" for the cluster that contains `object`. */
  cluster: string
  /** Set if `cluster` stands for all clusters that the generator "clusters" selects with these requirements. */
  selector?: readonly string[]
  /** The titles of the ConfigMaps, Secrets and Flux sources that the application reads: "Secret shop/values". */
  needs?: readonly string[]
  /** The assumptions of the ApplicationSet generator that produced the application. */
  assumptions?: readonly string[]
}

export interface ReadableApplication extends ApplicationIdentity {
  type: 'readable'
  /** The folder to build. Absent for a downloaded chart. */
  folder?: string
  /** The repository root that the source's paths are relative to. */
  root?: string | undefined
  /** The Flux source that has the folder, if the files define it. */
  source?: KubernetesObject | undefined
  /** Builds the objects without substituting variables. They can include a ConfigMap or Secret listed in `needs`. */
  prepare?(context: Context): Task<Applied>
  apply(context: Context): Task<Applied>
}

export interface UnreadApplication extends ApplicationIdentity {
  type: 'unread'
  gap: Gap
  /** Reads the application again once its dependencies, such as the chart's source, are known. */
  resolve?(context: Context): Application
}

export const resolveApplication = (application: Application, context: Context): Application =>
  (application.type === 'unread' && application.resolve?.(context)) || application

export const asReadable = (application: Application | undefined): ReadableApplication | undefined =>
  application?.type === 'readable' ? application : undefined

export interface Applied extends Build {
  /** The paths of the files that the application reads. */
  files: readonly string[]
  /** The paths that the application excludes from its folder. */
  excluded?: readonly string[]
  /** What each of its charts looks up in the cluster's APIs. */
  apiLookups?: readonly ReleaseApis[]
}

/** The context for reading the applications that an object defines. */
export interface ReadContext {
  project: Project
  repository: Repository
  /** All ApplicationSets share one budget for running their templates. */
  budget: Budget
}

export interface Context extends ReadContext {
  kubernetesVersion: string
  /** The APIs that the cluster's CRDs define, in the groups that this application's charts look up. */
  apis?: readonly string[]
  build(kustomization: Kustomization): Task<Build>
  /** Caches this application's results across edits. */
  reuse: Reuse
  /** Looks up an object of the cluster by its title, such as "Secret shop/values". */
  find(title: string): KubernetesObject | undefined
}

export const formatApplicationTitle = (
  kind: string,
  { namespace, name }: { namespace: string; name: string },
): string => `${kind} ${namespace && `${namespace}/`}${name}`.trim()

export const formatDeployerTitle = (object: KubernetesObject): string =>
  formatApplicationTitle(object.kind ?? '', readObjectName(object))

/**
 * Returns the gap scope of a remote chart or repository. Its objects are assumed to stay in the destination namespace,
 * or else in the installer's namespace.
 */
export function scopeOfRelease(destination: string, installer: KubernetesObject): GapScope {
  const { namespace } = readObjectName(installer)
  if (destination !== '' || namespace === '') return scopeOfDestination(destination)
  return { namespaces: { type: 'nearby', names: [namespace] } }
}

/**
 * Creates an application that only consists of a gap, because its objects are unknown. Variables in its texts are
 * shown as an ellipsis.
 */
export function toGapApplication(application: ApplicationIdentity, sourceGap: Gap): UnreadApplication {
  const { object } = application
  const {
    title,
    about,
    message,
    subject = formatDeployerTitle(object),
    name = nameObjectSource(object),
    applicationName = readObjectName(object).name,
  } = sourceGap
  const gap: Gap = {
    ...sourceGap,
    object,
    applicationName,
    title: elideVariables(title),
    subject: elideVariables(subject),
    about: about && elideVariables(about),
    message: message && elideVariables(message),
    name: isBuildError(sourceGap) ? undefined : name,
  }
  return { ...application, type: 'unread', gap }
}

/** Replaces the objects of an application with a gap. One that is unread anyway keeps its own gap. */
export function asUnread(application: Application, gap: Gap): UnreadApplication {
  const { object, title, cluster } = application
  return toGapApplication({ object, title, cluster }, application.type === 'unread' ? application.gap : gap)
}

export interface Edit extends Pick<Kustomization, 'namespace' | 'prefix' | 'suffix' | 'labels' | 'components'> {
  /** For a folder without a kustomization. */
  resources?: readonly string[]
  /** The struct with "patches". */
  patches: StructReader
  object: KubernetesObject
  /** Cache dependencies. The kustomization is only rebuilt if they or its files change. */
  inputs: readonly unknown[]
}

/**
 * Builds a folder's kustomization with an application's settings merged in. Flux and Argo CD both edit the
 * kustomization instead of wrapping it, so their namespace replaces its namespace, and their patches run after its
 * patches.
 */
export function buildEditedKustomization(
  folder: string,
  edit: Edit,
  { project, build, reuse }: Context,
): Task<Applied> {
  const originalKustomization = project.kustomizationAt(folder)
  const { object, patches, resources = [] } = edit
  const editedKustomization = reuse(
    'kustomization',
    [originalKustomization, folder, ...edit.inputs, ...resources],
    (): Kustomization => {
      const kustomization = originalKustomization ?? { ...emptyKustomization(folder, object), resources }
      return {
        ...kustomization,
        namespace: edit.namespace || kustomization.namespace,
        prefix: edit.prefix || kustomization.prefix,
        suffix: edit.suffix || kustomization.suffix,
        labels: [...kustomization.labels, ...edit.labels],
        components: [...new Set([...kustomization.components, ...edit.components])],
        edit: { object, patches, reuse },
      }
    },
  )
  const inputs = project.filesFor(editedKustomization)
  return reuse('build', inputs, () =>
    onceTask(function* () {
      // The first input is the kustomization itself, which is not a file if it was generated.
      return {
        ...(yield* build(editedKustomization)),
        files: listInputPaths(inputs.slice(originalKustomization ? 0 : 1)),
      }
    }),
  )()
}
