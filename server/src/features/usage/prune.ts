/** Computes and verifies the edit that removes the unused permissions of an installation's roles. */

import { subjectOfHolder } from '../../analyzers/rbac/analysis/grants/grants.ts'
import type { JudgedPermission, JudgedRole } from '../../analyzers/rbac/permissions/usage/judge.ts'
import { isUnused } from '../../analyzers/rbac/permissions/usage/prune-changes.ts'
import { formatPermissions, formatSubjectName } from '../../analyzers/shared/granted-rule.ts'
import type { Diff, PermissionChange } from '../../api/diff.ts'
import type { UsageOptions } from '../../api/usage.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { withoutPeriod } from '../../base/wording.ts'
import { createDependentsFinder, type FindDependents } from '../../workspace/dependents/dependents.ts'
import { fileOfText } from '../../workspace/files/source-file.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { listReleases } from '../../workspace/targets/resource.ts'
import { explainRefusedTexts } from '../allow/refusals.ts'
import { diffEdit } from '../diff/diff.ts'
import { applyFileEdits } from '../fix/source-edits/file-edit.ts'
import { findBrokenExpectation } from '../query/comments/broken-expectations.ts'
import type { UsageRow } from './judge-installation.ts'
import { listOutsideFiles } from './outside-files.ts'
import { proposeRoleEdit, type RoleEdit } from './role-edit.ts'

interface PruneContext {
  snapshot: Snapshot
  row: UsageRow
  options: UsageOptions
  /** Judges the same installation in edited files. */
  judgeAgain(snapshot: Snapshot): Task<UsageRow | undefined>
  findDependents: FindDependents
}

export function* pruneRoles(given: Omit<PruneContext, 'findDependents'>): Task<RoleEdit[]> {
  const context = { ...given, findDependents: createDependentsFinder(given.snapshot) }
  const bySource = Map.groupBy(
    given.row.value,
    ({ role: { object } }) => `${object.uri} ${object.index} ${object.path}`,
  )
  const proposed = yield* mapTask([...bySource.values()], copies =>
    mapTask(
      copies.filter(({ permissions, isAsked }) => isAsked && permissions.some(isUnused)),
      judged => proposeRoleEdit(judged, copies, context),
    ),
  )
  const roleEdits = proposed.flat()
  const refused = roleEdits.filter(({ refusal }) => refusal !== undefined)
  const editable = roleEdits.filter(({ refusal }) => refusal === undefined)
  return [...(yield* keepVerified(editable, [], context)), ...refused]
}

/** Verifies edits together with those that have passed. If that fails, it halves them to find the cause. */
function* keepVerified(
  roleEdits: readonly RoleEdit[],
  passed: readonly RoleEdit[],
  context: PruneContext,
): Task<RoleEdit[]> {
  const refusal = roleEdits.length > 0 ? yield* findFault([...passed, ...roleEdits], context) : undefined
  if (refusal === undefined) return [...roleEdits]
  if (roleEdits.length === 1) return roleEdits.map(({ judged }) => ({ judged, edits: [], refusal }))
  const half = roleEdits.length >> 1
  const first = yield* keepVerified(roleEdits.slice(0, half), passed, context)
  const allPassed = [...passed, ...first.filter(edit => edit.refusal === undefined)]
  return [...first, ...(yield* keepVerified(roleEdits.slice(half), allPassed, context))]
}

export const applyRoleEdits = (roleEdits: readonly RoleEdit[], snapshot: Snapshot): Map<string, string> =>
  applyFileEdits(
    roleEdits.flatMap(({ edits }) => edits),
    snapshot,
  )

/** Checks that every build still works, that the log's requests stay allowed, and that `diff` shows only the intended losses. */
function* findFault(roleEdits: readonly RoleEdit[], context: PruneContext): Task<string | undefined> {
  const { snapshot: before, row, options } = context
  const texts = applyRoleEdits(roleEdits, before)
  const refusal = yield* explainRefusedTexts(texts, context)
  if (refusal !== undefined) return withoutPeriod(refusal)
  const after = before.withFiles(Array.from(texts, ([uri, text]) => [uri, fileOfText({ uri, text }, before.settings)]))
  const editedRow = yield* context.judgeAgain(after)
  const editedRoles = new Map(editedRow?.value.map(judged => [judged.role.title, judged]))
  const deniesRequest = ({ role, allowedRequests }: JudgedRole) =>
    (editedRoles.get(role.title)?.allowedRequests ?? 0) < allowedRequests
  if (!editedRow || row.value.some(deniesRequest)) return 'The edit would deny a request of the log'
  const edited = new Set(roleEdits.map(({ judged }) => judged))
  const harmed = row.value.find(judged =>
    losesPermission(judged, editedRoles.get(judged.role.title), edited.has(judged)),
  )
  if (harmed) return `The same lines also give ${harmed.role.title} a permission that is not known to be unused`
  if (roleEdits.some(({ judged }) => editedRoles.get(judged.role.title)?.permissions.some(isUnused)))
    return 'An edit of its lines does not remove the permissions'
  const broken = yield* findBrokenExpectation(
    { before, after },
    { editedUris: [...texts.keys()], outsideFiles: before.memo(listOutsideFiles) },
    'denied',
    options,
  )
  if (broken !== undefined) return `The edit would break the expectation ${broken}`
  return yield* findSideEffect(roleEdits, after, editedRow, context)
}

function* findSideEffect(
  roleEdits: readonly RoleEdit[],
  after: Snapshot,
  editedRow: UsageRow,
  { snapshot: before, row, options }: PruneContext,
): Task<string | undefined> {
  const { targets, parts } = row.cluster
  const pair = {
    before: targets,
    after: editedRow.cluster.targets,
    parts,
    namespace: options.namespace ?? row.assumedNamespace,
  }
  // A diff also installs a script's chart with its defaults, which no file does.
  const comparedPaths = listReleases(targets).map(({ chart }) => chart.folder)
  const diff = yield* diffEdit({ before, after }, [pair], [], { ...options, target: undefined, comparedPaths })
  return describeUnintendedChange(yield* diff.complete([]), roleEdits)
}

/** YAML aliases can make one line a part of several rules and roles. */
function losesPermission(before: JudgedRole, after: JudgedRole | undefined, isEdited: boolean): boolean {
  const identify = ({ verb, resource, rule }: JudgedPermission) =>
    JSON.stringify([verb, resource, rule.apiGroups, rule.resourceNames])
  const kept = new Set(after?.permissions.map(identify))
  return before.permissions.some(permission => !(isEdited && isUnused(permission)) && !kept.has(identify(permission)))
}

function describeUnintendedChange(
  { permissions, notCompared }: Diff,
  roleEdits: readonly RoleEdit[],
): string | undefined {
  const intended = new Set(
    roleEdits.flatMap(({ judged }) =>
      judged.holders.flatMap(holder =>
        judged.permissions
          .filter(isUnused)
          .flatMap(({ verb, resource, rule }) =>
            [verb, ...rule.verbs.filter(item => item === '*')].map(lost =>
              toLossKey(subjectOfHolder(holder), lost, resource),
            ),
          ),
      ),
    ),
  )
  const isIntended = ({ change, subject, rule: { verbs = [], resources = [] } }: PermissionChange) =>
    change === 'lost' &&
    resources.length > 0 &&
    verbs.every(verb => resources.every(resource => intended.has(toLossKey(subject, verb, resource))))
  const unintended = permissions.find(entry => !isIntended(entry))
  if (unintended)
    return `The edit would also change ${formatPermissions(unintended.rule)} for ${formatSubjectName(unintended.subject)}`
  const omission = notCompared.find(({ showsNoEffect }) => !showsNoEffect)
  return omission && `The edit cannot be verified, because of ${omission.reason}`
}

const toLossKey = (subject: PermissionChange['subject'], verb: string, resource: string): string =>
  JSON.stringify([subject.kind, formatSubjectName(subject), verb, resource])
