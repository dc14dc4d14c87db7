/** Finds the kubectl commands in scripts that can change a row. They are searched as text, and never evaluated. */

import { folderOfPath, isScriptFileName, isYamlFileName, toTypedPath } from '../../../base/file-names.ts'
import { completedTask, type Task } from '../../../base/task.ts'
import { CREATES_CLUSTER } from '../../../installers/commands/yaml-code.ts'
import { dependsOnTargetNamespace } from '../../../objects/applied-to.ts'
import { isScript, nameInWorkTree } from '../../files/named-by-script.ts'
import { isInsideFolder, resolvePath } from '../../files/paths.ts'
import { APPLY, listKubectlCommands, namesPath } from '../../files/script-commands.ts'
import type { SourceFile } from '../../files/source-file.ts'
import { isSamplePath } from '../../project/test-data.ts'
import type { Snapshot } from '../../snapshot/snapshot.ts'
import { findGivenNamespace, listDecidingPolicies, type QueryContext } from '../context.ts'
import { findOriginObjects } from '../origins.ts'
import type { Condition, Row } from '../rows.ts'

export interface KubectlCommand {
  file: SourceFile
  start: number
  text: string
  /** Undefined if it has none, or a variable. */
  namespace: string | undefined
}

const hasShellCode = (file: SourceFile): boolean =>
  isScriptFileName(toTypedPath(file)) || (isYamlFileName(file.path) && isScript(file))

/** A script that creates its cluster is a test. */
export const listDeployingCommands = ({ files, settings }: Snapshot): KubectlCommand[] =>
  [...files.values()]
    .filter(file => hasShellCode(file) && listKubectlCommands(file).length > 0)
    .filter(file => !isSamplePath(file.path, settings) && !CREATES_CLUSTER.test(file.text()))
    .flatMap(file =>
      listKubectlCommands(file).flatMap(({ start, text: line }) =>
        line.split(/&&|\|\||;/).map(text => ({ file, start, text, namespace: NAMESPACE.exec(text)?.[1] })),
      ),
    )

const NAMESPACE = /\s(?:-n|--namespace)[ =]+["']?([a-z\d-]+)["']?(?!\S)/

/** A script that has such a path next to it means that one. */
function appliesFile({ file, text }: KubectlCommand, path: string, snapshot: Snapshot): boolean {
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
  const isGiven = findGivenNamespace(options) !== undefined
  if (!assumedNamespace || isGiven || isDenial || query.isObserved) return completedTask([])
  const paths = findOriginObjects(listDecidingPolicies(query, value), cluster)
    .filter(dependsOnTargetNamespace)
    .map(({ uri }) => resolvePath(uri))
  for (const path of paths) {
    const commands = snapshot.memo(listDeployingCommands).filter(command => appliesFile(command, path, snapshot))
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
