/** Finds the kubectl commands in scripts that can change a row. They are searched as text, and never evaluated. */

import { isNamedParticipant, type Participant } from '../../../analyzers/contract/reads.ts'
import { isAdminRequest } from '../../../api/admin-request.ts'
import { folderOfPath, isScriptFileName, toTypedPath } from '../../../base/file-names.ts'
import { completedTask, type Task } from '../../../base/task.ts'
import { type Gap, IN_ALL_NAMESPACES } from '../../../cluster/gap.ts'
import { CREATES_CLUSTER } from '../../../installers/commands/yaml-code.ts'
import { dependsOnTargetNamespace } from '../../../objects/applied-to.ts'
import { ANY_NAMESPACE } from '../../../request/model/normalize.ts'
import { nameInWorkTree } from '../../files/named-by-script.ts'
import { isInsideFolder, resolvePath } from '../../files/paths.ts'
import { APPLY, listKubectlCommands, namesPath } from '../../files/script-commands.ts'
import type { SourceFile } from '../../files/source-file.ts'
import { isSamplePath } from '../../project/test-data.ts'
import type { Snapshot } from '../../snapshot/snapshot.ts'
import { isFinalValue, listDecidingPolicies, type QueryContext } from '../context.ts'
import { findOriginObjects } from '../origins.ts'
import type { Condition, Row } from '../rows.ts'
import { createRemedy } from '../scenarios/trials.ts'
import { describeUnreadSources } from '../unread-sources.ts'

interface Command {
  file: SourceFile
  start: number
  text: string
  /** Undefined if it has none, or a variable. */
  namespace: string | undefined
}

/** A script that creates its cluster is a test. */
const listCommands = ({ files, settings }: Snapshot): Command[] =>
  [...files.values()]
    .filter(file => isScriptFileName(toTypedPath(file)) && !isSamplePath(file.path, settings))
    .filter(file => listKubectlCommands(file).length > 0 && !CREATES_CLUSTER.test(file.text()))
    .flatMap(file =>
      listKubectlCommands(file).map(({ start, text }) => {
        const namespace = /\s(?:-n|--namespace)[ =]+["']?([a-z\d-]+)["']?(?!\S)/.exec(text)?.[1]
        return { file, start, text, namespace }
      }),
    )

const WRITE_MANIFEST = createRemedy('configure-targets', 'write that binding as a manifest')

/** A binding that a command creates counts for the subjects that it names, and for each list of holders. */
export function findCreatedBindings<T>({ snapshot, query }: QueryContext<T>, row: Row<T>): Task<Condition[]> {
  if (query.analyzer.id !== 'rbac' || isFinalValue(query, row.value)) return completedTask([])
  const subjects = query.participants.filter(isNamedParticipant)
  const request = query.type === 'api' && 'verb' in query.request ? query.request : undefined
  const isInReach = ({ text, namespace }: Command) =>
    !request ||
    isAdminRequest(request) ||
    text.includes('clusterrolebinding') ||
    (Boolean(request.namespace) && [undefined, request.namespace].includes(namespace)) ||
    request.namespace === ANY_NAMESPACE
  const gaps = snapshot
    .memo(listCommands)
    .filter(command => /\screate +(?:cluster)?rolebinding\b(?!.*--dry-run(?!.*\|))/.test(command.text))
    .filter(command => isInReach(command) && (subjects.length === 0 || subjects.some(each => binds(command, each))))
    .map(toBindingGap)
  const conditions = describeUnreadSources([], gaps, [], snapshot)
  return completedTask(
    conditions.map(condition => ({ ...condition, gaps: undefined, remedy: WRITE_MANIFEST, keepsVerdict: true })),
  )
}

function binds({ text }: Command, { type, namespace, name }: Participant): boolean {
  const bound = Array.from(
    text.replace(/["']/g, '').matchAll(/--(serviceaccount|user|group)[ =]+(\S+)/g),
    ([, flag, value = '']) => (flag === 'serviceaccount' ? `system:serviceaccount:${value}` : value),
  )
  const accounts = 'system:serviceaccount'
  const names =
    type === 'account'
      ? [`${accounts}:${namespace}:${name}`, `${accounts}:$:${name}`, `${accounts}s:${namespace}`, `${accounts}s`]
      : [name]
  return bound.some(value => [...names, 'system:authenticated'].includes(value.replace(/\$[^:]*(?=:)/, '$')))
}

const toBindingGap = ({ file, start }: Command): Gap => ({
  id: `binding ${file.path} ${start}`,
  title: 'the binding that kubectl creates',
  origin: { file, start, end: start },
  cause: { type: 'unsupported' },
  scope: IN_ALL_NAMESPACES,
})

/** A script that has such a path next to it means that one. */
function appliesFile({ file, text }: Command, path: string, snapshot: Snapshot): boolean {
  const name = nameInWorkTree(path, snapshot)
  if (!APPLY.test(text) || !/\s(?:-R?[fk]|--filename|--kustomize)\b/.test(text) || !namesPath(text, name)) return false
  const folder = folderOfPath(file.path)
  const isNamedNeighbor = (neighbor: SourceFile) =>
    isInsideFolder(neighbor.path, folder) && namesPath(text, neighbor.path.slice(folder.length + 1))
  return isInsideFolder(path, folder) || !snapshot.files.values().some(isNamedNeighbor)
}

/** A row puts the objects without a namespace into that of the request. A script can apply them to another one. */
export function findOtherDestination<T>({ snapshot, query, options }: QueryContext<T>, row: Row<T>): Task<Condition[]> {
  const { assumedNamespace, cluster, value } = row
  // A role in another namespace does not allow the request either.
  const isDenial = query.type === 'api' && !query.isAllowed(value)
  if (!assumedNamespace || options.namespace !== undefined || isDenial || query.isObserved) return completedTask([])
  const paths = findOriginObjects(listDecidingPolicies(query, value), cluster)
    .filter(dependsOnTargetNamespace)
    .map(({ uri }) => resolvePath(uri))
  for (const path of paths) {
    const commands = snapshot.memo(listCommands).filter(command => appliesFile(command, path, snapshot))
    const [first] = commands
    if (!first || commands.some(({ namespace = assumedNamespace }) => namespace === assumedNamespace)) continue
    const file = snapshot.nameOf(path)
    return completedTask([
      {
        reason: `the namespace of ${file}, which ${snapshot.nameOf(first.file.path)} applies to ${first.namespace}`,
        holdsIf: `${file} is applied to ${assumedNamespace}`,
        note: `the script ${snapshot.nameOf(first.file.path)} applies it to ${first.namespace}`,
        remedy: { id: 'name-namespaces', text: 'Set metadata.namespace in the objects that have none' },
      },
    ])
  }
  return completedTask([])
}
