/** Finds a binding of a role that the evaluated installation lacks. The log says nothing about its subjects. */

import type { IndexedRole } from '../../analyzers/rbac/model/model.ts'
import { RBAC_GROUP } from '../../analyzers/rbac/model/names.ts'
import type { JudgedRole } from '../../analyzers/rbac/permissions/usage/judge.ts'
import { isManifestFileName, isTerraformFile } from '../../base/file-names.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { installedChartOf } from '../../workspace/charts/install.ts'
import { isInsideFolder, resolvePath } from '../../workspace/files/paths.ts'
import { mentionsRole } from '../../workspace/files/role-mentions.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import { withUri } from '../../workspace/files/source-file.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { readObjectName } from '../../workspace/targets/resource.ts'
import type { Target } from '../../workspace/targets/target.ts'
import { appliedObjects } from '../../workspace/targets/target.ts'
import { listOutsideFiles } from './outside-files.ts'

/** Returns the sentence for a refusal. `targets` are those of the installation. */
export function describeFurtherBinding(
  { role }: JudgedRole,
  snapshot: Snapshot,
  targets: readonly Target[],
): string | undefined {
  const outside = snapshot.memo(listOutsideFiles)
  const manifest = findManifestWithBinding(role, outside)
  if (manifest !== undefined) return `${manifest} also binds it. Add that file to the paths`
  const unlisted = targets
    .flatMap(({ resources }) => resources)
    .find(({ object, optional }) => optional && bindsRole(object, role))
  if (unlisted) return `${snapshot.nameOf(resolvePath(unlisted.object.uri))} also binds it, if it is applied`
  const evaluated = targets.flatMap(appliedObjects).filter(object => bindsRole(object, role))
  const { charts } = snapshot.project()
  const isEvaluated = ({ path }: SourceFile) =>
    isTerraformFile(path) && evaluated.some(({ uri }) => resolvePath(uri) === path)
  const loaded = [...snapshot.files.values()]
  const file =
    [...loaded.filter(each => !isEvaluated(each) && !isOfOwnChart(each, role)), ...outside].find(each =>
      mentionsRole(each, role.model.metadata.name),
    ) ??
    findDisabledBinding(
      role,
      loaded.filter(({ path }) => charts.isOfChart(path)),
      evaluated,
    )
  return (
    file &&
    `${outside.includes(file) ? file.uri : snapshot.nameOf(file.path)} may also bind it, and the log says nothing about that`
  )
}

function bindsRole(object: KubernetesObject, { model: { kind, metadata } }: IndexedRole): boolean {
  const roleRef = createReader(object.root, object.path).struct('roleRef')
  return roleRef?.text('kind') === kind && roleRef.text('name') === metadata.name
}

/** A folder that defines a role with the same name binds its own. */
function findManifestWithBinding(role: IndexedRole, files: readonly SourceFile[]): string | undefined {
  const { kind, metadata } = role.model
  const objects = files
    .filter(
      file => isManifestFileName(file.uri) && file.text().includes(metadata.name) && file.text().includes(RBAC_GROUP),
    )
    .flatMap(file => withUri(file, file.uri).objects())
  const folderOf = ({ uri }: KubernetesObject) => resolvePath(uri, '..')
  const foldersWithRole = new Set(
    objects.filter(object => object.kind === kind && readObjectName(object).name === metadata.name).map(folderOf),
  )
  const isInReach = (object: KubernetesObject) =>
    kind === 'ClusterRole' || readObjectName(object).namespace === role.namespace
  return objects.find(object => bindsRole(object, role) && isInReach(object) && !foldersWithRole.has(folderOf(object)))
    ?.uri
}

/** The values of a chart often name its own role. */
function isOfOwnChart({ path }: SourceFile, { object }: IndexedRole): boolean {
  const folder = installedChartOf(object)?.chart.folder
  return folder !== undefined && isInsideFolder(path, folder)
}

/**
 * A binding in a template names the role by its name, or by the expression that the role has. Templates that choose between a
 * RoleBinding and a ClusterRoleBinding have the same subjects in both, and count once.
 */
function findDisabledBinding(
  role: IndexedRole,
  templates: readonly SourceFile[],
  evaluated: readonly KubernetesObject[],
): SourceFile | undefined {
  const { kind, metadata } = role.model
  const ownNames = Array.from((role.object.rendered?.template ?? '').matchAll(WRITTEN_NAME), ([, name = '']) =>
    normalize(name),
  )
  const bindings = templates.flatMap(file =>
    file
      .text()
      .split(/^---/m)
      .flatMap(document => {
        const roleRef = /^roleRef:(.*(?:\n[ {].*)*)/m.exec(document)?.[1] ?? ''
        const name = normalize(/\bname: *((?:\{\{.*?\}\}|[^\n,}])+)/.exec(roleRef)?.[1] ?? '')
        const hasKind = new RegExp(`kind: *["']?(?:${kind}\\b|\\{\\{)`).test(roleRef)
        const isNamed = name === metadata.name || (isOfOwnChart(file, role) && ownNames.includes(name))
        return hasKind && isNamed
          ? { file, subjects: normalize(/^subjects:.*(?:\n[ {-].*)*/m.exec(document)?.[0] ?? '') }
          : []
      }),
  )
  const rendered = evaluated.filter(object => object.rendered)
  const isRendered = ({ file }: { file: SourceFile }) => rendered.some(({ uri }) => uri === file.uri)
  const most = Math.max(0, ...rendered.map(({ root, path }) => createReader(root, path).structs('subjects').length))
  const withDisabledSubject = bindings.filter(isRendered).find(({ subjects }) => countWrittenSubjects(subjects) > most)
  if (withDisabledSubject) return withDisabledSubject.file
  const known = new Set(bindings.filter(isRendered).map(({ subjects }) => subjects))
  return known.size > rendered.length
    ? bindings.findLast(isRendered)?.file
    : bindings.find(({ subjects }) => !known.has(subjects))?.file
}

/** A loop over values and the other branch of a condition add no subject that the files name. `subjects` has no spaces. */
const countWrittenSubjects = (subjects: string): number =>
  subjects.replace(/\{\{(?:range|else).*?\{\{end\}\}/g, '').split('kind:').length - 1

const WRITTEN_NAME = /^kind: .*Role\b.*\nmetadata:(?:\n[ {].*)*?\n +name: *(.+)/gm

const normalize = (written: string): string => written.replace(/["'\s]|(?<=\{\{)-|-(?=\}\})/g, '')
