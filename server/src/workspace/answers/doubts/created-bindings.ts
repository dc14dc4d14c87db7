/** Finds the bindings that a script creates with `kubectl create`, and that can change a row. */

import { isNamedParticipant, type Participant } from '../../../analyzers/contract/reads.ts'
import { isAdminRequest } from '../../../api/admin-request.ts'
import { mapTask, type Task } from '../../../base/task.ts'
import { type Gap, IN_ALL_NAMESPACES } from '../../../cluster/gap.ts'
import { ANY_NAMESPACE } from '../../../request/model/normalize.ts'
import { canBecomeText } from '../../../yaml/placeholder.ts'
import { listScriptsAround } from '../../files/named-by-script.ts'
import { isInsideFolder } from '../../files/paths.ts'
import { canExpandTo, expandConstants } from '../../files/script-variables.ts'
import { fileOfText } from '../../files/source-file.ts'
import { createCluster } from '../../snapshot/cluster.ts'
import type { Snapshot } from '../../snapshot/snapshot.ts'
import { readObjectName } from '../../targets/resource.ts'
import type { Target } from '../../targets/target.ts'
import { isFinalValue, type QueryContext, type SnapshotQuery } from '../context.ts'
import { type Condition, isDefinite, type Row } from '../rows.ts'
import { createRemedy } from '../scenarios/trials.ts'
import { describeUnreadSources } from '../unread-sources.ts'
import { type KubectlCommand, listDeployingCommands } from './kubectl-commands.ts'

const CREATES_BINDING = /\screate +(?:cluster)?rolebinding\b(?!.*--dry-run(?!.*\|))/

const WRITE_MANIFEST = createRemedy('configure-targets', 'write that binding as a manifest')

/** Such a binding counts for the subjects that it names, and for each list of holders. */
export function* findCreatedBindings<T>(context: QueryContext<T>, row: Row<T>): Task<Condition[]> {
  const { snapshot, query } = context
  if (query.analyzer.id !== 'rbac' || isFinalValue(query, row.value)) return []
  if (row.cluster.read().manifests.isFromLiveCluster) return []
  const subjects = query.participants.filter(isNamedParticipant)
  const commands = snapshot
    .memo(listDeployingCommands)
    .filter(command => CREATES_BINDING.test(command.text) && isInReach(command, query))
    .filter(command => subjects.length === 0 || subjects.some(subject => binds(command, subject, snapshot)))
  const gaps = yield* mapTask(commands, function* (command) {
    if (yield* isForOtherOverlay(command, row, snapshot)) return []
    return (yield* mayRoleAllow(command, context, row)) ? [toBindingGap(command)] : []
  })
  return describeUnreadSources([], gaps.flat(), [], snapshot).map(condition => ({
    ...condition,
    gaps: undefined,
    remedy: WRITE_MANIFEST,
    keepsVerdict: true,
  }))
}

function isInReach<T>({ text, namespace }: KubectlCommand, query: SnapshotQuery<T>): boolean {
  const request = query.type === 'api' && 'verb' in query.request ? query.request : undefined
  if (!request || isAdminRequest(request) || text.includes('clusterrolebinding')) return true
  if (request.namespace === ANY_NAMESPACE) return true
  return Boolean(request.namespace) && [undefined, request.namespace].includes(namespace)
}

/** Whether the script is in the folder of an overlay that has the same base as the row, and is not in it. */
function* isForOtherOverlay<T>({ file }: KubectlCommand, { cluster }: Row<T>, snapshot: Snapshot): Task<boolean> {
  const hasScript = ({ path }: Target) => isInsideFolder(file.path, path)
  if (cluster.targets.some(hasScript)) return false
  const sharesFile = ({ files }: Target) => cluster.targets.some(member => !files.isDisjointFrom(member.files))
  const { built } = yield* snapshot.targets()
  return built.some(
    target => target.source === 'kustomization' && target.path !== '' && hasScript(target) && sharesFile(target),
  )
}

const listOptions = ({ text }: KubectlCommand, name: string): string[] =>
  Array.from(text.replace(/["']/g, '').matchAll(/--(\w+)[ =]+((?:\$\([^)]*\)|[^\s;|&)])+)/g), ([, key, value = '']) =>
    key === name ? value : [],
  ).flat()

/** The namespace of an account is often passed from outside, so any variable without a constant can stand for it. */
function binds(command: KubectlCommand, { type, namespace = '', name = '' }: Participant, snapshot: Snapshot): boolean {
  const canBe = (word: string, value: string) =>
    canExpandTo(word, value, command.file, () => snapshot.memo(listScriptsAround))
  const canBeNamespace = (word: string) => canBecomeText(expandConstants(word, command.file), namespace)
  const canBeAccount = (word: string) => {
    const [, place, account] = /^((?:\$\{[^}]*\}|[^:])*):(.+)/.exec(word) ?? []
    return place === undefined || account === undefined
      ? canBe(word, `${namespace}:${name}`)
      : canBeNamespace(place) && canBe(account, name)
  }
  const [users, groups] = [listOptions(command, 'user'), listOptions(command, 'group')]
  if (groups.includes('system:authenticated')) return true
  if (type !== 'account') return [...users, ...groups].some(word => canBe(word, name))
  const accounts = [
    ...listOptions(command, 'serviceaccount'),
    ...users.flatMap(user => /^system:serviceaccount:(.+)/.exec(user)?.[1] ?? []),
  ]
  const namespaces = groups.flatMap(group => /^system:serviceaccounts:(.+)/.exec(group)?.[1] ?? [])
  return accounts.some(canBeAccount) || namespaces.some(canBeNamespace) || groups.includes('system:serviceaccounts')
}

/** The default roles for people. Kubernetes' own components have the others. */
const DEFAULT_ROLES = ['view', 'edit', 'admin']

/** Asks again as if everyone had the command's ClusterRole, if its rules are known. */
function* mayRoleAllow<T>(command: KubectlCommand, context: QueryContext<T>, row: Row<T>): Task<boolean> {
  const { query } = context
  const [role = ''] = listOptions(command, 'clusterrole')
  const { policies, manifests } = context.admittedIn(row.cluster).accepted
  const isInRow = () =>
    policies.some(({ object }) => object.kind === 'ClusterRole' && readObjectName(object).name === role)
  if (query.type !== 'api' || !(DEFAULT_ROLES.includes(role) || isInRow())) return true
  const added = createBindingForAll(role).map(object => ({ object, analyzer: query.analyzer }))
  const result = { ...row, ...(yield* context.ask(row.cluster, createCluster([...policies, ...added], manifests))) }
  return !isDefinite(result) || !query.isSame(result.value, row.value)
}

function createBindingForAll(role: string) {
  const apiGroup = 'rbac.authorization.k8s.io'
  const binding = {
    apiVersion: `${apiGroup}/v1`,
    kind: 'ClusterRoleBinding',
    metadata: { name: 'created by kubectl' },
    roleRef: { apiGroup, kind: 'ClusterRole', name: role },
    subjects: ['system:authenticated', 'system:unauthenticated'].map(name => ({ apiGroup, kind: 'Group', name })),
  }
  return fileOfText({ uri: 'binding.json', text: JSON.stringify(binding) }).objects()
}

const toBindingGap = ({ file, start }: KubectlCommand): Gap => ({
  id: `binding ${file.path} ${start}`,
  title: 'the binding that kubectl creates',
  origin: { file, start, end: start },
  cause: { type: 'unsupported' },
  scope: IN_ALL_NAMESPACES,
})
