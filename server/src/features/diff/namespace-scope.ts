/**
 * A Role or a RoleBinding only has an effect in its namespace. If nothing else has changed, the plain files of the other
 * namespaces need not be parsed. A platform can keep thousands of namespaces in one repository.
 */

import type { DiffOptions } from '../../api/diff.ts'
import { prefilter } from '../../base/prefilter.ts'
import { flatMapTask, type Task } from '../../base/task.ts'
import { otherVersion, VERSIONS, type Versions } from '../../objects/changes.ts'
import { isFinalObject, type KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { mayHaveDeployer, structAt } from '../../workspace/gitops/kinds.ts'
import { resolvePath } from '../../workspace/kustomize/kustomization.ts'
import { readObjectName } from '../../workspace/kustomize/resource.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { SourceFile } from '../../workspace/source-file.ts'
import { findChangedFiles, withoutFiles } from './changed-files.ts'

/**
 * Leaves out the files of namespaces without a change, to save work. Returns the same snapshots if the change can reach
 * beyond some namespaces.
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

  // The files of a folder are one target, which gives the entries their name.
  const folders = new Set(changed.map(({ path }) => resolvePath(path, '..')))
  const { after } = snapshots
  const isLeftOut = (file: SourceFile) =>
    after.project().isPlain(file.path) && !folders.has(resolvePath(file.path, '..')) && !mayAffectScope(scope, file)
  return withoutFiles(snapshots, yield* flatMapTask(after.files.values(), file => (isLeftOut(file) ? [file] : [])))
}

interface Scope {
  namespaces: string[]
  /** If a role is missing, an entry says that a Role of this name is in another namespace. */
  roleNames: string[]
}

/**
 * The namespaces and role names that a change is confined to. Returns undefined unless all changed documents are Roles
 * and RoleBindings in plain files, and name their namespace.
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
  // Without a changed object, documents were only moved, which can make another one win.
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
 * Whether an unchanged file can take part in what the changed roles and bindings grant: it can have objects in their
 * namespaces, or define a role that they use. This is a search of the text that errs on the side of "yes".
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
