/**
 * Decides whether the files show that two folders are installed together. Target selection joins all folders that do not conflict,
 * but they can be two environments, or one can be retired.
 */

import type { AreTogether } from '../../analyzers/contract/context.ts'
import { folderOfPath } from '../../base/file-names.ts'
import { memoize, memoizeByObject, once } from '../../base/memoize.ts'
import { runSync } from '../../base/task.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader, type StructReader, structAt } from '../../objects/struct-reader.ts'
import { listScriptsAround, nameInWorkTree } from '../files/named-by-script.ts'
import { isInsideFolder, resolvePath } from '../files/paths.ts'
import { appliesPath, listApplyCommands } from '../files/script-commands.ts'
import { isSamplePath } from '../project/test-data.ts'
import type { Snapshot } from '../snapshot/snapshot.ts'
import { type ObjectName, readObjectName } from '../targets/resource.ts'
import { appliedObjects, isPlain, type Target } from '../targets/target.ts'

/** Plain files, a kustomization, or some Flux roots. */
export interface Folder {
  path: string
  target: Target
  files: ReadonlySet<string>
}

/** A chart and what an installer installs have no folder, because they are meant for any cluster, or state their own. */
export const listFoldersOf = memoizeByObject((target: Target): Folder[] => {
  const { source, path, files, roots, plan } = target
  if (plan || source === 'chart' || source === 'output') return []
  if (roots) return joinRoots(roots.map(root => ({ path: root.folder, target, files: root.files })))
  return [{ path: files.has(path) ? folderOfPath(path) : path, target, files }]
})

/** Roots are one cluster if they share a folder, or if one depends on the other. */
function joinRoots(roots: readonly Folder[]): Folder[] {
  let joined: Folder[] = []
  for (const root of roots) {
    const tied = joined.filter(folder => isNested(folder, root) || hasReference(folder, root))
    const members = [...tied, root]
    const files = new Set(members.flatMap(member => [...member.files]))
    joined = [...joined.filter(folder => !tied.includes(folder)), { ...(members[0] as Folder), files }]
  }
  return joined
}

const isNested = (a: Folder, b: Folder): boolean =>
  a.path === b.path ||
  (a.path !== '' && isInsideFolder(b.path, a.path)) ||
  (b.path !== '' && isInsideFolder(a.path, b.path))

const readNames = memoizeByObject(({ target, files }: Folder) => {
  const objects = appliedObjects(target).filter(({ uri }) => !target.roots || files.has(resolvePath(uri)))
  const defined = new Set(objects.map(object => identify(object.kind, readObjectName(object))))
  return { defined, missing: objects.flatMap(listReferences).filter(name => !defined.has(name)) }
})

const identify = (kind: string | undefined, { namespace, name }: ObjectName): string =>
  `${kind} ${kind === 'ServiceAccount' ? namespace : ''}/${name}`

/** Lists the role and the accounts of a binding, and the Kustomizations that one of Flux depends on. */
function listReferences({ kind, root, path }: KubernetesObject): string[] {
  const object = createReader(root, path)
  const toName = (reference: StructReader, referredKind = reference.text('kind')) =>
    identify(referredKind, { namespace: reference.text('namespace'), name: reference.text('name') })
  if (kind === 'Kustomization')
    return structAt(object, 'spec')
      .structs('dependsOn')
      .map(each => toName(each, kind))
  return kind?.endsWith('RoleBinding')
    ? [structAt(object, 'roleRef'), ...object.structs('subjects')].map(each => toName(each))
    : []
}

const refersTo = (a: Folder, b: Folder): boolean => readNames(a).missing.some(name => readNames(b).defined.has(name))

const hasReference = (a: Folder, b: Folder): boolean => refersTo(a, b) || refersTo(b, a)

/** Creates the test for evidence, for use with `snapshot.memo`. */
export function createTieTest(snapshot: Snapshot): (a: Folder, b: Folder) => boolean {
  const { namedPaths = [] } = snapshot.settings
  const listAllCommands = once(() =>
    snapshot
      .memo(listScriptsAround)
      .filter(({ path }) => !isSamplePath(path, {}))
      .flatMap(script => listApplyCommands(script).map(commands => ({ commands, script: script.path }))),
  )
  const listAppliers = memoizeByObject(({ path, target, files }: Folder) => {
    const paths = (isPlain(target) || target.roots ? [...files] : [path]).map(each => nameInWorkTree(each, snapshot))
    const installers = [...(target.plan?.usedPaths ?? [])].flatMap(used => snapshot.files.get(used) ?? [])
    const ofInstallers = installers.flatMap(listApplyCommands)
    return listAllCommands().filter(
      ({ commands, script }) =>
        ofInstallers.includes(commands) || paths.some(each => appliesPath(commands, script, each)),
    )
  })
  const findPassedPath = ({ path, files }: Folder) =>
    namedPaths
      .filter(named => isInsideFolder(path, named) || files.has(named))
      .sort()
      .at(-1)
  return (a, b) =>
    a === b ||
    ([a, b].every(({ target }) => isPlain(target)) && isNested(a, b)) ||
    a.path === b.path ||
    findPassedPath(a) !== findPassedPath(b) ||
    hasReference(a, b) ||
    listAppliers(a).some(commands => listAppliers(b).includes(commands))
}

/** Creates a test for two objects. It holds unless each is in a folder, and nothing ties these. Use it with `snapshot.memo`. */
export function createObjectTieTest(snapshot: Snapshot): AreTogether {
  const listFoldersWith = memoize((uri: string) => {
    const path = resolvePath(uri)
    const targets = runSync(snapshot.targets()).built.filter(({ files }) => files.has(path))
    return targets.flatMap(listFoldersOf).filter(({ files }) => files.has(path))
  })
  const areTied = snapshot.memo(createTieTest)
  return (first, second) => {
    if (first.uri === second.uri || snapshot.settings.only !== undefined) return true
    const [ofFirst = [], ofSecond = []] = [first, second].map(({ uri }) => listFoldersWith(uri))
    return ofFirst.length === 0 || ofSecond.length === 0 || ofFirst.some(a => ofSecond.some(b => areTied(a, b)))
  }
}
