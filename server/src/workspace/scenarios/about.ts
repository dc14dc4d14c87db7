/** Says which deployments an answer is about, and what it takes for granted. */
import type { AboutDeployments } from '../../api/deployment.ts'
import type { Task } from '../../base/task.ts'
import { dependsOnTargetNamespace, FILES_NAMESPACE } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { Deployment } from '../deployment.ts'
import { pathOf } from '../kustomize/kustomization.ts'
import type { Snapshot } from '../snapshot.ts'
import { storedClusterOf } from '../source-file.ts'
import { originsOf, sourcesOf } from './alternatives.ts'
import type { Selection } from './selections.ts'
import { homesOf, isNamed, membersFor, type Subject } from './subjects.ts'

interface AskedSelection {
  selection: Selection
  deciding: readonly KubernetesObject[]
  /** Those that were tried for its objects without a namespace; none if the user has named one. */
  namespaces: readonly string[]
}

export function* describeDeployments(
  snapshot: Snapshot,
  cases: readonly AskedSelection[],
  subjects: readonly Subject[],
): Task<Omit<AboutDeployments, 'notes'>> {
  const found = yield* snapshot.deployments()
  const isAsWritten =
    cases.every(({ selection }) => selection.deployments.every(({ source }) => source === 'files')) &&
    found.sets.length <= 1
  const concerned = cases.flatMap(one => concernedIn(one, subjects))
  const assumptions = [
    ...concerned.flatMap(one => one.assumptions),
    ...cases.flatMap(one => assumedIn(one, subjects, snapshot)),
  ]
  const { context } = (concerned.every(({ source }) => source === 'output') && snapshot.memo(storedClusterOf)) || {}
  return {
    ...(context !== undefined && { context }),
    deployments: isAsWritten ? [] : concerned.map(({ path }) => snapshot.nameOf(path)),
    assumptions: [...new Set(assumptions)],
  }
}

/** The deployments that contain a subject or an object that decides. If there are none, the only one that is built. */
function concernedIn({ selection, deciding }: AskedSelection, subjects: readonly Subject[]): Deployment[] {
  const { deployments } = selection
  const paths = new Set(sourcesOf(deciding, selection))
  const homes = subjects.filter(one => isNamed(one) || one.type === 'pods').flatMap(one => homesOf(one, deployments))
  const concerned = deployments.filter(one => paths.has(one.path) || homes.includes(one))
  const built = deployments.filter(({ source }) => source !== 'files')
  return concerned.length > 0 ? concerned : built.length === 1 ? built : []
}

function assumedIn(
  { selection, deciding, namespaces }: AskedSelection,
  subjects: readonly Subject[],
  { nameOf }: Snapshot,
): string[] {
  const [namespace = FILES_NAMESPACE, ...others] = namespaces
  const members = subjects.flatMap(subject => selection.deployments.flatMap(one => membersFor(subject, one)))
  const isUsed =
    members.some(one => one.namespace === '' && ['account', 'pods'].includes(one.type)) ||
    originsOf(deciding, selection).some(dependsOnTargetNamespace)
  const isTold = namespace !== FILES_NAMESPACE && others.length === 0 && isUsed
  return [
    ...selection.parts.map(part => `${nameOf(part)} is applied`),
    ...deciding.flatMap(({ document, uri }) => (document.template ? `${nameOf(pathOf(uri))} as written` : [])),
    ...(isTold ? [`namespace ${namespace}`] : []),
  ]
}
