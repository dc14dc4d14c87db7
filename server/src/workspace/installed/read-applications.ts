import { isUnreadList } from '../../analyzers/objects.ts'
import { ROLES_AND_BINDINGS } from '../../analyzers/rbac/reads.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { type Gap, IN_ALL_NAMESPACES, IN_TARGET } from '../../cluster/gap.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { deployerKindOf } from '../files/deployers.ts'
import { accountsOfOperator } from '../files/operator-bundles.ts'
import { resolvePath } from '../files/paths.ts'
import { fieldInputs } from '../targets/gap-inputs.ts'
import { listGenerationGaps } from '../targets/generated-objects.ts'
import { type Build, readObjectName } from '../targets/resource.ts'
import { type Application, asUnread, formatDeployerTitle, type ReadContext, toGapApplication } from './application.ts'
import { readApplicationSet } from './application-set.ts'
import { readArgoApplication } from './argo.ts'
import { readWrittenApplication } from './argo-spec.ts'
import { readFluxInstance, readFluxKustomization } from './flux.ts'
import { readHelmRelease } from './helm-release.ts'
import type { Repository } from './repository.ts'

const hasApplications = (object: KubernetesObject): boolean =>
  deployerKindOf(object) !== undefined ||
  object.kind === 'ClusterServiceVersion' ||
  isUnreadList(object) ||
  object.memo(listGenerationGaps).length > 0

/**
 * Returns the applications that an object defines, meaning everything that a controller applies because of the object.
 * In an unrendered template, they all become gaps.
 */
export function readApplications(object: KubernetesObject, reading: ReadContext): Application[] {
  const applications = readApplicationsByKind(object, reading)
  if (!object.document.template) return applications
  const gap: Gap = {
    id: `template ${formatDeployerTitle(object)}`,
    title: `the objects of ${formatDeployerTitle(object)}`,
    about: 'its template code',
    cause: { type: 'unsupported' },
    scope: IN_TARGET,
  }
  return applications.map(application => asUnread(application, gap))
}

/** Dispatches to the reader for the object's kind. Returns an empty list for kinds that create no other objects. */
function readApplicationsByKind(object: KubernetesObject, reading: ReadContext): Application[] {
  switch (deployerKindOf(object)) {
    case 'HelmRelease':
      return [readHelmRelease(object, reading)]
    case 'FluxInstance':
      return readFluxInstance(object, reading.repository)
    case 'Kustomization':
    case 'Application':
      return readWithRepository(object, reading)
    case 'ApplicationSet':
      return readApplicationSet(object, reading)
    default:
      if (isUnreadList(object)) return object.memo(readDeepList)
      if (object.kind === 'ClusterServiceVersion') return object.memo(readOperatorBundle)
      return object.memo(readGenerator)
  }
}

const getApplicationCache = memoizeByObject((_: Repository) => new WeakMap<KubernetesObject, Application[]>())

/**
 * Reads a Flux Kustomization or an Argo CD Application. The result is cached, because it only depends on the object and
 * the repository, which most edits do not change.
 */
function readWithRepository(object: KubernetesObject, reading: ReadContext): Application[] {
  const known = getApplicationCache(reading.repository)
  const read = () =>
    object.kind === 'Application'
      ? readArgoApplication(readWrittenApplication(object), reading)
      : [readFluxKustomization(object, reading.repository)]
  const applications = known.get(object) ?? read()
  known.set(object, applications)
  return applications
}

export const findApplicationObjects = memoizeByObject(({ resources }: Build) =>
  resources.flatMap(({ object, optional }) => (optional === undefined && object.memo(hasApplications) ? object : [])),
)

/** Returns a gap for a List that is nested too deeply to read. */
function readDeepList(object: KubernetesObject): Application[] {
  const title = `a List in ${resolvePath(object.uri).split('/').at(-1)}`
  return [
    toGapApplication(
      { object, title, cluster: '' },
      {
        id: `list ${object.uri}`,
        title: 'the objects of a List',
        message: `more than ${INPUT_LIMITS.listDepth} levels of Lists`,
        cause: { type: 'limit' },
        scope: IN_ALL_NAMESPACES,
      },
    ),
  ]
}

/** Returns a gap for the roles and bindings that OLM creates from a ClusterServiceVersion. */
function readOperatorBundle(object: KubernetesObject): Application[] {
  const accounts = accountsOfOperator(object)
  // Strip the version from the name, so that the gap keeps its id across releases.
  const title = `ClusterServiceVersion ${readObjectName(object).name.replace(/\.v?\d+\.\d.*/, '')}`
  const inputs = fieldInputs(object, ['spec', 'install', 'spec'], ['permissions', 'clusterPermissions'])
  const gap: Gap = {
    id: `permissions ${title}`,
    title: `the permissions in ${title}`,
    cause: { type: 'unsupported' },
    scope: { ...IN_TARGET, kinds: ROLES_AND_BINDINGS, accounts },
    inputs,
  }
  return accounts.length === 0 ? [] : [toGapApplication({ object, title, cluster: '' }, gap)]
}

/** Returns an application for each gap of an object from which a controller generates roles or policies. */
const readGenerator = (object: KubernetesObject): Application[] =>
  object
    .memo(listGenerationGaps)
    .map((gap, i) => toGapApplication({ object, title: `${gap.id} ${i}`, cluster: '' }, gap))
