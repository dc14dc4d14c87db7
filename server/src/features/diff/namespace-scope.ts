/**
 * An optimization for repositories with thousands of namespaces. Roles and RoleBindings only affect their own
 * namespace, so if nothing else has changed, the plain files of other namespaces need not be parsed.
 */

import type { DiffOptions } from '../../api/diff.ts'
import { prefilter } from '../../base/prefilter.ts'
import { flatMapTask, type Task } from '../../base/task.ts'
import { otherVersion, VERSIONS, type Versions } from '../../objects/changes.ts'
import { isFinalObject, type KubernetesObject } from '../../objects/object.ts'
import { createReader, structAt } from '../../objects/struct-reader.ts'
import { mayHaveDeployer } from '../../workspace/files/deployers.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { readObjectName } from '../../workspace/targets/resource.ts'
import { findChangedFiles, withoutFiles } from './inputs/changed-files.ts'

/**
 * Removes the files of unaffected namespaces from both snapshots. Returns the snapshots unchanged if the change is not
 * confined to known namespaces.
 */
export function* withoutOtherNamespaces(
  snapshots: Versions<Snapshot>,
  { namespace }: DiffOptions,
): Task<Versions<Snapshot>> {
  const changed = VERSIONS.flatMap(version => findChangedFiles(snapshots, version))
  for (const version of VERSIONS) {
    yield
    snapshots[version].project()
  }
  yield
  const scope = namespace === undefined ? scopeOfChange(snapshots) : undefined
  // Flux and Argo CD apply plain files too, and can move them into any namespace.
  if (!scope || VERSIONS.some(version => snapshots[version].project().entryFiles().length > 0)) return snapshots

  // Keep the folders of changed files complete, because each folder is one target and the entries are named after it.
  const folders = new Set(changed.map(({ path }) => resolvePath(path, '..')))
  const { after } = snapshots
  const isLeftOut = (file: SourceFile) =>
    after.project().isPlain(file.path) && !folders.has(resolvePath(file.path, '..')) && !mayAffectScope(scope, file)
  return withoutFiles(snapshots, yield* flatMapTask(after.files.values(), file => (isLeftOut(file) ? [file] : [])))
}

interface Scope {
  namespaces: string[]
  /**
   * The changed or referenced roles. If a role is missing, the entry mentions a Role with that name in another
   * namespace.
   */
  roleNames: string[]
}

/**
 * Returns the namespaces and role names that a change is confined to. Returns undefined unless all changed objects are
 * Roles or RoleBindings in plain files with an explicit namespace.
 */
function scopeOfChange(snapshots: Versions<Snapshot>): Scope | undefined {
  const objects: KubernetesObject[] = []
  for (const version of VERSIONS) {
    for (const file of findChangedFiles(snapshots, version)) {
      if (!snapshots[version].project().isPlain(file.path) || file.unreadReason !== undefined) return undefined
      const counterpart = snapshots[otherVersion(version)].files.get(file.uri)
      const unchanged = new Set(counterpart?.documents().map(({ document }) => document.document.text))
      objects.push(...file.objects().filter(({ outer }) => !unchanged.has(outer.text)))
    }
  }
  // If no object changed, documents were only reordered, which can change which duplicate takes precedence.
  if (objects.length === 0 || !objects.every(staysInNamespace)) return undefined
  return {
    namespaces: [...new Set(objects.map(object => readObjectName(object).namespace))],
    roleNames: [...new Set(objects.map(roleNameOf))],
  }
}

const staysInNamespace = (object: KubernetesObject): boolean =>
  (object.kind === 'Role' || object.kind === 'RoleBinding') &&
  isFinalObject(object) &&
  readObjectName(object).namespace !== ''

const roleNameOf = (object: KubernetesObject): string =>
  object.kind === 'Role'
    ? readObjectName(object).name
    : structAt(createReader(object.root, object.path), 'roleRef').text('name')

/**
 * Checks whether an unchanged file may affect the changed roles and bindings, by having objects in their namespaces or
 * defining a role that they use. This is a conservative text search that allows false positives.
 */
function canAffectScope({ namespaces, roleNames }: Scope, file: SourceFile): boolean {
  const text = file.text()
  if (file.unreadReason !== undefined || mayHaveDeployer(text)) return true
  if (namespaces.some(namespace => text.includes(namespace)) || VARIABLE_NAMESPACE.test(text)) return true
  if (!text.includes('Role')) return false
  // A binding only refers to a role, so the kind in its roleRef must not count as a definition.
  const definitions = text.replace(ROLE_REF, '')
  if (definitions.includes('ClusterRole')) return true
  return /\bRole\b/.test(definitions) && roleNames.some(name => text.includes(name))
}

const mayAffectScope = prefilter(canAffectScope)

const VARIABLE_NAMESPACE = /namespace["']?: *["']?[{$]/
const ROLE_REF = /roleRef:(?: *\{[^{}]*\}|\r?\n(?: +(?:apiGroup|name):.*\n){0,2} +kind:.*)/g
