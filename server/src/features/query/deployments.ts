import type { DeploymentSummary } from '../../api/deployment.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { choiceOf } from '../../workspace/charts/chart-deployment.ts'
import type { Deployment } from '../../workspace/deployment.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

/** All deployments, those that are deployed first. Charts have their default release. */
export function* allDeployments(snapshot: Snapshot, options: ExplainOptions): Task<Deployment[]> {
  const { all, deployed, charts } = yield* snapshot.deployments()
  const rendered = yield* mapTask(charts(), chart => chart.deploy(choiceOf(options)))
  return [...new Set([...deployed, ...all, ...rendered])]
}

export function* listDeployments(snapshot: Snapshot, options: ExplainOptions): Task<DeploymentSummary[]> {
  return (yield* allDeployments(snapshot, options)).flatMap(({ source, path, resources, assumptions, gaps }) => {
    const objects = resources.filter(({ object, optional }) => object.kind !== undefined && optional === undefined)
    if (source === 'files' && objects.length + gaps.length === 0) return []
    const reasons = [...new Set(gaps.map(({ reason }) => reason))]
    return {
      name: snapshot.nameOf(path),
      source,
      path,
      objects: objects.length,
      assumptions: [...assumptions],
      gaps: reasons,
    }
  })
}
