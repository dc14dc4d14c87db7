import type { Analyzer } from '../../analyzers/contract/analyzer.ts'
import { type ExplainContext, resolveServerSettings } from '../../analyzers/contract/context.ts'
import { analyzerById } from '../../analyzers/index.ts'
import { isAdminRequest } from '../../api/admin-request.ts'
import { emptyProvenance } from '../../api/answer-notes.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import type { Holder, Holders, HoldersResult, Permissions, Who } from '../../api/permissions.ts'
import type { ApiRequest } from '../../api/request.ts'
import { memoize } from '../../base/memoize.ts'
import { completedTask, runSync, type Task } from '../../base/task.ts'
import { groupsOfUser } from '../../kubernetes/identities.ts'
import { findWrittenPlace, type KubernetesObject, type Locate } from '../../objects/object.ts'
import { createRangeFinder } from '../../objects/ranges.ts'
import { ANY_NAMESPACE } from '../../request/model/normalize.ts'
import { requestProblem } from '../../request/model/problem.ts'
import { mainRequest } from '../../request/parse-request.ts'
import { askSnapshot } from '../../workspace/answers/ask.ts'
import type { SnapshotQuery } from '../../workspace/answers/context.ts'
import { createFileLookups, type FileLookups } from '../../workspace/answers/names-in-files.ts'
import { describeRowCondition, type Row } from '../../workspace/answers/rows.ts'
import { joinUnreadSources } from '../../workspace/answers/unread-sources.ts'
import { policyObjects } from '../../workspace/snapshot/cluster.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { withAccountOf } from '../../workspace/target-selection/account-names.ts'
import { listParticipants } from '../../workspace/target-selection/participants.ts'
import type { Target } from '../../workspace/targets/target.ts'
import { formatPlace } from '../../yaml/path.ts'
import { listDependsOn } from './conditional-answers.ts'
import { readRequestInput } from './explain.ts'
import {
  type Entry,
  type FingerprintedList,
  hasSameEntries,
  isPartOf,
  isSameList,
  type List,
  mergeEntries,
  withFingerprints,
  withTargets,
} from './merged-lists.ts'
import { getRequestFiles } from './request-files.ts'
import { NOT_IN_FILES } from './unfounded-answers.ts'

type Settings = ExplainOptions & Pick<SnapshotQuery<unknown>, 'openObject'> & { locate?: Locate }

/** Lists a user's permissions, each with the source location of the rule that grants it. */
export function* listPermissions(who: Who, snapshot: Snapshot, settings: Settings): Task<Permissions> {
  const {
    user,
    doubt: ambiguityNote,
    ...accountDetails
  } = getRequestFiles(snapshot, settings).user(who.user, settings.namespace)
  const groups = groupsOfUser(user, who.groups)
  if (ambiguityNote)
    return {
      user,
      groups,
      permissions: [],
      byDefault: [],
      dependsOn: [`which account ${user} is`],
      ...emptyProvenance(),
      notes: [ambiguityNote],
    }
  const request: ApiRequest = { verb: '', user, groups, namespace: settings.namespace ?? '', ...accountDetails }
  const participants = listParticipants({ verb: '', user, ...accountDetails })
  const { rows, ...rest } = yield* queryMergedList(
    snapshot,
    settings,
    { participants },
    (rbac, objects, context, targets) => {
      const account = withAccountOf(targets, request)
      const draft = rbac.questions.permissions?.(objects, context, {
        user: String(account.user),
        groups: account.groups ?? [],
      })
      return draft && { ...draft, rows: draft.permissions }
    },
  )
  const identity = accountDetails.hasUnknownAccountNamespace
    ? { user: who.user, groups: who.groups ?? [] }
    : { user, groups }
  return { ...identity, permissions: rows, ...rest }
}

/** Lists the subjects that can send a request. The request's own user is ignored. */
export function* listHolders(request: ApiRequest, snapshot: Snapshot, settings: Settings): Task<Holders> {
  const namespace = request.namespace?.replace(ANY_NAMESPACE, '') || undefined
  const followsAccounts = isAdminRequest(request)
  const isClusterWide = !request.namespace && !followsAccounts
  const scope = { participants: [{ type: 'namespace', namespace, isClusterWide } as const], followsAccounts }
  const { rows: entries, ...rest } = yield* queryMergedList(snapshot, settings, scope, (rbac, objects, context) => {
    const draft = rbac.questions.holders?.(objects, context, request)
    return draft && { ...draft, rows: draft.holders }
  })
  const addRange = createRangeAdder(settings.locate)
  const rows = entries.map(({ steps, ...holder }): Holder => {
    const locatedSteps = steps?.map(({ object, at, ...step }) => {
      const { uri, range } = (object && at && addRange({ object, at })) ?? {}
      return { ...step, ...(uri !== undefined && range && { uri, range }) }
    })
    return { ...holder, ...(locatedSteps && { steps: locatedSteps }) }
  })
  const isPossible = ({ steps = [] }: Holder) => steps.some(({ type }) => type === 'possible')
  const possibleHolders = rows.filter(isPossible)
  const forAllNames = rows.filter(holder => !holder.resourceNames && !isPossible(holder))
  const byOtherVerbs = forAllNames.filter(({ verb }) => verb)
  const forSomeNames = rows.filter(({ resourceNames }) => resourceNames)
  return {
    holders: forAllNames.filter(({ verb }) => !verb),
    ...(byOtherVerbs.length > 0 && { byOtherVerbs }),
    ...(forSomeNames.length > 0 && { forSomeNames }),
    ...(possibleHolders.length > 0 && { possibleHolders }),
    ...rest,
  }
}

/** Implements `Workspace.whoMay`. For a kubectl command with several requests, the main request is used. */
export function listHoldersOfInput(
  input: ApiRequest | string,
  snapshot: Snapshot,
  options: ExplainOptions,
): HoldersResult {
  const parsed = readRequestInput(input, snapshot, {
    namespace: options.namespace ?? ANY_NAMESPACE,
    kubernetesVersion: options.kubernetesVersion,
  })
  const request = mainRequest(parsed)
  if (request) return runSync(listHolders(request, snapshot, options))
  const { problem } = 'problem' in parsed ? parsed : requestProblem(0, 'This is not a request to the API server.')
  return { problem, holders: [], byDefault: [], dependsOn: [], ...emptyProvenance() }
}

type ListScope = Pick<SnapshotQuery<unknown>, 'participants' | 'followsAccounts'>

type AskList<R extends Entry, Default> = (
  rbac: Analyzer,
  objects: readonly KubernetesObject[],
  context: ExplainContext,
  targets: readonly Target[],
) => List<R, Default> | undefined

/**
 * Lists a user's permissions, or the holders of a permission, across alternative clusters such as a dev and a prod
 * overlay. The list of the first cluster is followed by the entries that only other clusters have.
 */
function* queryMergedList<R extends Entry, Default>(
  snapshot: Snapshot,
  settings: Settings,
  scope: ListScope,
  ask: AskList<R, Default>,
) {
  const question = createListQuestion(scope, ask, settings, snapshot.memo(createFileLookups))
  const answer = yield* askSnapshot(snapshot, question, settings)
  const { shown } = answer
  const { byDefault, dependsOn, notes = [] } = shown.value
  const otherResults = answer.rows.filter(row => !hasSameEntries(shown.value, row.value))
  const entries = mergeEntries(
    shown.value.rows,
    otherResults.flatMap(({ value }) => (isPartOf(value, shown.value) ? [] : value.rows)),
  )
  // A base is rarely applied next to its overlay. It adds its own entries, but casts no doubt on the others.
  const isBase = ({ cluster }: Row<unknown>) =>
    cluster.targets.some(({ source, path }) => source === 'kustomization' && snapshot.project().isIncluded(path))
  const likelyRows = answer.rows.filter(row => isBase(shown) || !isBase(row))
  const rowConditions = otherResults.some(row => likelyRows.includes(row)) ? [describeRowCondition(shown)] : []
  const provenance = yield* answer.provenance()
  return {
    rows: (otherResults.length > 0 ? withTargets(entries, answer.rows, likelyRows, shown) : entries).map(
      createRangeAdder(settings.locate),
    ),
    byDefault,
    ...(answer.rows.some(({ conditions }) => conditions.some(({ gaps = [] }) => gaps.some(gap => gap.cloudGrant))) && {
      hasCloudGrants: true as const,
    }),
    dependsOn: listDependsOn(
      [
        ...rowConditions,
        ...joinUnreadSources(
          answer.rows.flatMap(({ conditions }) => conditions),
          snapshot,
        ),
      ],
      [...(answer.hasNoTarget && snapshot.files.size > 0 ? [NOT_IN_FILES] : []), ...dependsOn],
    ),
    ...provenance,
    notes: [...notes, ...provenance.notes],
  }
}

/**
 * Builds the `askSnapshot` query for a list of permissions or holders.
 */
function createListQuestion<R extends Entry, Default>(
  { participants, followsAccounts }: ListScope,
  askList: AskList<R, Default>,
  settings: Settings,
  lookups: FileLookups,
): SnapshotQuery<FingerprintedList<R, Default>> {
  const analyzer = analyzerById('rbac')
  const server = resolveServerSettings(settings)
  return {
    type: 'list',
    analyzer,
    participants,
    followsAccounts,
    openObject: settings.openObject,
    namespaces: participants.flatMap(({ namespace }) => namespace || []),
    *ask(cluster, targets) {
      yield
      const list = askList(
        analyzer,
        cluster.memo(policyObjects),
        { ...server, cluster: { ...cluster.manifests, ...lookups } },
        targets,
      )
      return withFingerprints(list ?? { rows: [], byDefault: [], dependsOn: [] }, cluster.manifests.namespace, targets)
    },
    isSame: isSameList,
    hasSameOutcome: (known, list) => completedTask(hasSameEntries(known, list)),
    weightOf: ({ rows }) => rows.length,
    decidingObjects: ({ rows }) => rows.map(({ object }) => object),
  }
}

/** Converts paths to ranges, with one walk through each object's tree. */
export function createRangeAdder(locate: Locate = object => object) {
  const finderOf = memoize((object: KubernetesObject) => createRangeFinder(locate(object)))
  return <R extends Entry>({ object: built, at: place, ...fields }: R) => {
    const { object, at } = findWrittenPlace(built, place)
    const path = formatPlace(built.outerPath, place)
    return { ...fields, uri: object.uri, document: locate(object).index, range: finderOf(object)(at), path }
  }
}
