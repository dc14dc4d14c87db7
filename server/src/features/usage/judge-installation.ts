/** Judges the roles of the one installation that a log is from. */

import { resolveServerSettings } from '../../analyzers/contract/context.ts'
import { analyzerById } from '../../analyzers/index.ts'
import { indexUnguardedRbac } from '../../analyzers/rbac/evaluate/deployed-index.ts'
import { toRareTask } from '../../analyzers/rbac/permissions/usage/hidden-uses.ts'
import { type JudgedRole, judgeRoles } from '../../analyzers/rbac/permissions/usage/judge.ts'
import type { IsUnplaced, LogEvidence } from '../../analyzers/rbac/permissions/usage/log-evidence.ts'
import type { ApiRequest } from '../../api/request.ts'
import type { UsageOptions } from '../../api/usage.ts'
import type { Task } from '../../base/task.ts'
import { groupsOfUser } from '../../kubernetes/identities.ts'
import { dependsOnTargetNamespace, isNamespaced } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { askSnapshot } from '../../workspace/answers/ask.ts'
import type { SnapshotQuery } from '../../workspace/answers/context.ts'
import { keepRowsWithFile, type Row } from '../../workspace/answers/rows.ts'
import { policyObjects } from '../../workspace/snapshot/cluster.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { withAccountOf } from '../../workspace/target-selection/account-names.ts'
import { isAssumedNamespace } from '../../workspace/target-selection/contents.ts'
import { listParticipants } from '../../workspace/target-selection/participants.ts'
import { readObjectName } from '../../workspace/targets/resource.ts'
import type { Target } from '../../workspace/targets/target.ts'
import { getRequestFiles } from '../query/request-files.ts'
import { listPossibleWorkloads, listScheduledResources } from './task-workloads.ts'

export type UsageRow = Row<JudgedRole[]>

/** Returns the rows of the installations that the options leave, without those that are only a part of another. */
export function* judgeInstallations(evidence: LogEvidence, snapshot: Snapshot, options: UsageOptions) {
  const { built } = yield* snapshot.targets()
  const answer = yield* askSnapshot(snapshot, createUsageQuery(evidence, snapshot, built, options), options)
  const isPartOf = (row: UsageRow, larger: UsageRow) =>
    row.cluster.targets.length < larger.cluster.targets.length &&
    row.cluster.targets.every(target => larger.cluster.targets.includes(target))
  const withRoles = answer.rows.filter(({ value }) => value.some(({ isAsked }) => isAsked))
  const complete = withRoles.filter(row => !withRoles.some(larger => isPartOf(row, larger)))
  return { rows: keepRowsWithFile(complete, options.openFile), provenance: answer.provenance }
}

function createUsageQuery(
  evidence: LogEvidence,
  snapshot: Snapshot,
  built: readonly Target[],
  options: UsageOptions,
): SnapshotQuery<JudgedRole[]> {
  const request = toUserRequest(snapshot, options)
  const participants = request ? listParticipants(request) : []
  const server = resolveServerSettings(options)
  const { definitions } = snapshot.written().manifests
  return {
    type: 'list',
    analyzer: analyzerById('rbac'),
    participants,
    followsAccounts: true,
    isInstallationKnown: true,
    namespaces: participants.flatMap(({ namespace }) => namespace || []),
    ask(cluster, targets): Task<JudgedRole[]> {
      const account = request && withAccountOf(targets, request)
      const isUnplaced = createUnplacedTest(targets)
      return judgeRoles(indexUnguardedRbac(cluster.memo(policyObjects), server), {
        evidence,
        isUnplaced,
        tasks: [
          ...listPossibleWorkloads(targets, built, snapshot).flatMap(workload =>
            toRareTask(workload, evidence.spans, isUnplaced(workload.object)),
          ),
          ...snapshot.memo(listScheduledResources),
        ],
        definitions: [...definitions, ...cluster.manifests.definitions],
        who: account && { user: String(account.user), groups: account.groups ?? [] },
      })
    },
    isSame: () => true,
    weightOf: roles => roles.filter(({ isAsked }) => isAsked).length,
    decidingObjects: roles => roles.flatMap(({ role, isAsked }) => (isAsked ? role.object : [])),
  }
}

/** Returns the one namespace in which the log has the accounts that no file places. */
export function findLoggedNamespace(rows: readonly UsageRow[]): string | undefined {
  const [namespace, ...others] = new Set(rows.flatMap(({ value }) => value.flatMap(judged => judged.loggedNamespaces)))
  return others.length === 0 ? namespace : undefined
}

function toUserRequest(snapshot: Snapshot, options: UsageOptions): ApiRequest | undefined {
  const { who, namespace = '' } = options
  if (!who) return undefined
  const { user, doubt: _, ...details } = getRequestFiles(snapshot, options).user(who.user, options.namespace)
  return { verb: '', user, groups: groupsOfUser(user, who.groups), namespace, ...details }
}

function createUnplacedTest(targets: readonly Target[]): IsUnplaced {
  const identify = ({ uri, index, path }: KubernetesObject) => `${uri} ${index} ${path}`
  const unplaced = targets.flatMap(target =>
    target.resources
      .map(({ object }) => object)
      .filter(
        object => dependsOnTargetNamespace(object) || isAssumedNamespace(readObjectName(object).namespace, target),
      ),
  )
  const keys = new Set(unplaced.map(identify))
  return object => isNamespaced(object) && keys.has(identify(object))
}
