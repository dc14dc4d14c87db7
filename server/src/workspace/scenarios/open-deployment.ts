/** The objects that an editor shows and suggests before there is a question. */
import type { ExplainOptions } from '../../api/explanation.ts'
import { once } from '../../base/memoize.ts'
import { mapTask, type Task } from '../../base/task.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { choiceOf } from '../charts/chart-deployment.ts'
import { type Cluster, inNamespace } from '../cluster.ts'
import type { Deployment } from '../deployment.ts'
import { pathOf } from '../kustomize/kustomization.ts'
import type { Snapshot } from '../snapshot.ts'
import { chosenBy, neededParts, select } from './selections.ts'
import { membersOf } from './subjects.ts'

export interface OpenDeployment {
  snapshot: Snapshot
  /** Those that the user has selected, or that contain the open file. */
  chosen: readonly Deployment[]
  /** Their objects, and those of the deployments that can share their cluster. Of equal objects, the first counts. */
  objects(): readonly KubernetesObject[]
  cluster(): Cluster
}

/** Renders only the charts that are chosen, because a repository can have a hundred. */
export function* openDeployment(snapshot: Snapshot, options: ExplainOptions): Task<OpenDeployment> {
  const found = yield* snapshot.deployments()
  const chosen = yield* chosenBy(snapshot, found, [], options)
  const sets = found.sets.filter(set => chosen.some(one => set.includes(one)))
  return ofDeployments(snapshot, chosen, chosen.length > 0 ? sets.flat() : found.deployed, options)
}

/** The same for names to suggest. If only charts have any, as for a question in an audit policy, they are all rendered. */
export function* deploymentWithNames(snapshot: Snapshot, options: ExplainOptions): Task<OpenDeployment> {
  const open = yield* openDeployment(snapshot, options)
  const { deployed, charts } = yield* snapshot.deployments()
  if ([...open.chosen, ...deployed].some(one => one.source !== 'files' || membersOf(one).length > 0)) return open
  const releases = yield* mapTask(charts(), chart => chart.deploy(choiceOf(options)))
  return ofDeployments(snapshot, open.chosen, [...deployed, ...releases], options)
}

function ofDeployments(
  snapshot: Snapshot,
  chosen: readonly Deployment[],
  others: readonly Deployment[],
  { openFile, namespace }: ExplainOptions,
): OpenDeployment {
  const selection = once(() => {
    const all = [...new Set([...chosen, ...others])]
    return select(snapshot, all, neededParts(all, [], openFile && pathOf(openFile)))
  })
  return {
    snapshot,
    chosen,
    objects: once(() => Array.from(selection().sources.keys(), object => inNamespace(object, namespace))),
    cluster: () => (namespace === undefined ? selection().cluster() : selection().cluster().appliedTo(namespace)),
  }
}
