/** What Flux and Argo CD have in common: an application builds one folder, and applies the result to one cluster. */

import { ROLES_AND_BINDINGS } from '../../analyzers/rbac/reads.ts'
import type { Reuse } from '../../base/reuse.ts'
import { onceTask, type Task } from '../../base/task.ts'
import { elideVariables } from '../../base/wording.ts'
import type { Gap, GapInput, GapScope } from '../../cluster/gap.ts'
import { IN_TARGET, placeNear, scopeOfDestination } from '../../cluster/gap.ts'
import { NETWORK_POLICY_KINDS } from '../../cluster/network-policy-kinds.ts'
import type { Chart } from '../../helm/chart.ts'
import type { Budget } from '../../helm/failure.ts'
import type { ChartFile, Release } from '../../helm/types.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { StructReader } from '../../objects/struct-reader.ts'
import type { Path } from '../../yaml/path.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import type { ReleaseApis } from '../charts/apis.ts'
import { installRelease } from '../charts/install.ts'
import { inputsOfValues } from '../gap-inputs.ts'
import { emptyKustomization, type Kustomization } from '../kustomize/kustomization.ts'
import type { Resource } from '../kustomize/resource.ts'
import { type Build, readObjectName, withAssumptions, withUnknownChange } from '../kustomize/resource.ts'
import { listInputPaths, type Project } from '../project.ts'
import type { Repository } from './repository.ts'

export interface Application {
  /** The Kustomization, HelmRelease, Application or ApplicationSet. */
  object: KubernetesObject
  /** "HelmRelease shop/db". A cluster has one application with each title. */
  title: string
  /** The cluster that it applies to; "" for the cluster that contains its own object. */
  cluster: string
  /** Absent for a gap, and for a chart from a server. */
  folder?: string
  /** The folder at which the paths of its source start. */
  root?: string | undefined
  /** The ConfigMaps and Secrets that it reads: "Secret shop/values". */
  needs?: readonly string[]
  /** Its objects before variables are substituted. They can contain what it needs. */
  prepare?(context: Context): Task<Applied>
  apply(context: Context): Task<Applied>
  gap?: Gap
  /** Reads it again once the objects that it needs are known, such as the source of its chart. Before that, it is a gap. */
  resolve?(context: Context): Application
  /** All of its objects come from charts that were downloaded. */
  isDownloaded?: boolean
  /** What the generator that has made it takes for granted. */
  assumptions?: readonly string[]
}

export interface Applied extends Build {
  /** The paths of the files that it reads. */
  files: readonly string[]
  /** The paths in its folder that it excludes. */
  excluded?: readonly string[]
  releases?: readonly ReleaseApis[]
}

/** What is needed to read the applications of an object. */
export interface Reading {
  project: Project
  repository: Repository
  /** All ApplicationSets share one budget for running their templates. */
  budget: Budget
}

export interface Context extends Reading {
  kubernetesVersion: string
  /** Those of the cluster's CRDs that the charts of this application ask for. */
  apis?: readonly string[]
  build(kustomization: Kustomization): Task<Build>
  /** Keeps the results of this application between edits. */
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
 * The scope of a chart or another repository that an object installs. It is taken to stay in its destination, or without one
 * in the namespace of that object.
 */
export function scopeOfInstallation(destination: string, installer: KubernetesObject): GapScope {
  const { namespace } = readObjectName(installer)
  if (destination !== '' || namespace === '') return scopeOfDestination(destination)
  return { namespaces: { type: 'nearby', names: [namespace] } }
}

/** An application whose objects are not known. Variables in the reason are shown as an ellipsis. */
export function toGapApplication(
  application: Pick<Application, 'object' | 'title' | 'cluster'>,
  { reason, ...rest }: Gap,
) {
  const gap = { ...rest, object: application.object, reason: elideVariables(reason) }
  const apply = function* (): Task<Applied> {
    yield
    return { resources: [], gaps: [], files: [] }
  }
  return { ...application, gap, apply } satisfies Application
}

export interface Edit extends Pick<Kustomization, 'namespace' | 'prefix' | 'suffix' | 'labels' | 'components'> {
  /** For a folder without a kustomization. */
  resources?: readonly string[]
  /** The struct with "patches". */
  patches: StructReader
  object: KubernetesObject
  /** The kustomization is only built again if its files or one of these have changed. */
  inputs: readonly unknown[]
}

/**
 * Flux and Argo CD both write their settings into the kustomization of the folder, instead of wrapping it in another one. So
 * their namespace replaces its own, and their patches run after its own.
 */
export function buildEditedKustomization(
  folder: string,
  edit: Edit,
  { project, build, reuse }: Context,
): Task<Applied> {
  const written = project.kustomizationAt(folder)
  const { object, patches, resources = [] } = edit
  const edited = reuse('kustomization', [written, folder, ...edit.inputs, ...resources], (): Kustomization => {
    const kustomization = written ?? { ...emptyKustomization(folder, object), resources }
    return {
      ...kustomization,
      namespace: edit.namespace || kustomization.namespace,
      prefix: edit.prefix || kustomization.prefix,
      suffix: edit.suffix || kustomization.suffix,
      labels: [...kustomization.labels, ...edit.labels],
      components: [...new Set([...kustomization.components, ...edit.components])],
      edit: { object, patches, reuse },
    }
  })
  const inputs = project.filesFor(edited)
  return reuse('build', inputs, () =>
    onceTask(function* () {
      return { ...(yield* build(edited)), files: listInputPaths(inputs.slice(written ? 0 : 1)) }
    }),
  )()
}

interface ChartSettings extends Omit<Release, 'kubernetesVersion'> {
  object: KubernetesObject
  /** The path of its own values, also if it has none. */
  valuesPath: Path
  title: string
  /** The titles of the values that are missing or encrypted. They can change, add and remove any object. */
  unknown: readonly string[]
  /** The titles of the sources whose one value is a placeholder. */
  unknownTexts?: readonly string[]
  /** What a diff can still compare of the unknown values. */
  unknownInputs?: readonly GapInput[]
  assumed?: readonly string[]
  /** The release is only rendered again if its files or one of these have changed. */
  inputs: readonly unknown[]
}

/**
 * Renders the chart of a HelmRelease or an Application. Values that are missing become gaps, and make each object uncertain.
 */
export function installChart(chart: Chart, settings: ChartSettings, context: Context): Task<Applied> {
  const { project, kubernetesVersion, apis = [], reuse } = context
  const {
    object,
    valuesPath,
    title,
    unknown,
    unknownTexts = [],
    unknownInputs = [],
    assumed = [],
    inputs,
    ...release
  } = settings
  const layers = release.values.flatMap(layer => ('file' in layer ? layer.file : []))
  const files: ChartFile[] = [...chart.files, ...(release.defaults ?? []), ...layers]
  return reuse('chart', [chart, ...files, ...inputs, ...unknown, ...apis], () =>
    onceTask(function* (): Task<Applied> {
      const { resources, gaps, assumptions, absentApis, findSkippedApis } = yield* installRelease(
        chart,
        { ...release, kubernetesVersion, apis },
        project.fileAt,
        { inlineValues: { object, path: valuesPath } },
      )
      const [first] = unknown
      const toValuesGap = (source: string, scope: GapScope): Gap => ({
        id: `values ${title} ${source}`,
        reason: `the values of ${title} from ${source.replaceAll(PLACEHOLDER, '…')}`,
        cause: { type: 'values', title: first ?? source },
        scope,
        inputs: [...unknownInputs, ...inputsOfValues(release.values)],
      })
      // A placeholder adds no object. But if a policy has one, a diff has to compare its source.
      const printedTexts = unknownTexts.length > 0 && resources.some(isPolicyWithPlaceholder) ? unknownTexts : []
      const missing = [
        ...unknown.map(source => toValuesGap(source, scopeOfDestination(release.namespace))),
        ...printedTexts.map(source => toValuesGap(source, { ...IN_TARGET, kinds: [] })),
      ]
      const marked = first === undefined ? resources : resources.map(resource => withUnknownChange(resource, first))
      return {
        resources: marked.map(resource => withAssumptions(resource, [...assumptions, ...assumed])),
        gaps: [...missing, ...gaps].map(gap => placeNear({ ...gap, object }, [release.namespace])),
        files: files.map(({ path }) => path),
        releases: [{ absentApis, findSkippedApis }],
      }
    }),
  )()
}

const isPolicyWithPlaceholder = ({ object }: Resource): boolean =>
  [...NETWORK_POLICY_KINDS, ...ROLES_AND_BINDINGS].includes(object.kind ?? '') && hasPlaceholder(object.document.text)
