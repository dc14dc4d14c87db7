/** Runs the controller that fills aggregated ClusterRoles. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import { spawnTied } from '../../../scripts/spawn-tied.ts'
import type { Cluster } from '../control-plane/cluster.ts'
import { findProgram } from '../control-plane/programs.ts'
import { send, waitUntil } from './authorizer.ts'
import { RBAC_GROUP, type RbacObject, type Selector } from './scenario.ts'

interface AggregationController {
  /** Waits until every aggregated role has the rules of the roles that it selects. */
  waitForRules(): Promise<void>
  stop(): Promise<void>
}

export async function startAggregationController(cluster: Cluster): Promise<AggregationController> {
  const log = `${cluster.folder}/kube-controller-manager.log`
  const flags = [
    `--kubeconfig=${cluster.env.KUBECONFIG}`,
    '--controllers=clusterrole-aggregation',
    '--leader-elect=false',
    '--secure-port=0',
    // With the default of 20 requests per second, most of the test is waiting.
    '--kube-api-qps=1000',
  ]
  const controller = spawnTied(await findProgram('kube-controller-manager'), flags, { log })
  const isDone = async () => {
    if (controller.hasEnded()) assert.fail(`kube-controller-manager ended:\n${readFileSync(log, 'utf8').slice(-4000)}`)
    const { items } = await send<{ items: RbacObject[] }>(cluster, { path: `/apis/${RBAC_GROUP}/v1/clusterroles` })
    return items.every(role => hasSelectedRules(role, items))
  }
  return { waitForRules: () => waitUntil('all ClusterRoles are aggregated', isDone), stop: controller.kill }
}

/** The controller has nothing to write for a role that selects no rules. */
function hasSelectedRules(role: RbacObject, roles: readonly RbacObject[]): boolean {
  const selectors = role.aggregationRule?.clusterRoleSelectors ?? []
  const selected = collectRules(roles.filter(other => selectors.some(selector => isSelected(other, selector))))
  return selected.size === 0 || isDeepStrictEqual(collectRules([role]), selected)
}

const collectRules = (roles: readonly RbacObject[]): Set<string> =>
  new Set(roles.flatMap(({ rules }) => rules ?? []).map(rule => JSON.stringify(rule)))

function isSelected({ metadata: { labels = {} } }: RbacObject, selector: Selector): boolean {
  const { matchLabels = {}, matchExpressions = [] } = selector
  return (
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every(({ key, operator, values }) => values.includes(labels[key] ?? '') === (operator === 'In'))
  )
}
