/** Finds a binding of a role that the evaluated installation lacks. The log says nothing about its subjects. */

import type { IndexedRole } from '../../analyzers/rbac/model/model.ts'
import { RBAC_GROUP } from '../../analyzers/rbac/model/names.ts'
import type { JudgedRole } from '../../analyzers/rbac/permissions/usage/judge.ts'
import { isInstallerFileName, isManifestFileName, isTerraformFile } from '../../base/file-names.ts'
import { memoize } from '../../base/memoize.ts'
import { blankCommentLines } from '../../installers/unevaluated-text.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { installedChartOf } from '../../workspace/charts/install.ts'
import { isInsideFolder, resolvePath } from '../../workspace/files/paths.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import { withUri } from '../../workspace/files/source-file.ts'
import type { WorkTree } from '../../workspace/files/work-tree.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { readObjectName } from '../../workspace/targets/resource.ts'
import type { Target } from '../../workspace/targets/target.ts'
import { appliedObjects } from '../../workspace/targets/target.ts'

/** Returns the sentence for a refusal. `targets` are those of the installation. */
export function describeFurtherBinding(
  { role }: JudgedRole,
  snapshot: Snapshot,
  targets: readonly Target[],
): string | undefined {
  const workTree = snapshot.settings.findWorkTree?.(role.object.uri)
  const outside = workTree?.hasGit ? snapshot.memo(createOutsideLister)(workTree) : []
  const manifest = findManifestWithBinding(role, outside)
  if (manifest !== undefined) return `${manifest} also binds it. Add that file to the paths`
  const evaluated = targets.flatMap(appliedObjects).filter(object => bindsRole(object, role))
  const { charts } = snapshot.project()
  const isEvaluated = ({ path }: SourceFile) =>
    isTerraformFile(path) && evaluated.some(({ uri }) => resolvePath(uri) === path)
  const loaded = [...snapshot.files.values()]
  const file =
    [...loaded.filter(each => !isEvaluated(each) && !isOfOwnChart(each, role)), ...outside].find(each =>
      mentionsRole(each, role),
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

/** The files of the repository that the snapshot lacks, and that can bind a role. */
const createOutsideLister = (snapshot: Snapshot) =>
  memoize((workTree: WorkTree) => {
    const loaded = new Set(Array.from(snapshot.files.keys(), uri => workTree.nameOf(uri)))
    const canBind = (file: SourceFile) =>
      isManifestFileName(file.uri) || isTerraformFile(file.uri) || isInstallerFileName(file.uri)
    return workTree.scan().files.filter(file => !loaded.has(file.uri) && canBind(file))
  })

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

/** How a command, Terraform and the values of a chart name a role. The group is that name. */
const ROLE_MENTIONS = [
  /--(?:cluster)?role[= ]+["']?([\w:.-]+)/g,
  /\brole_?ref\s*=?\s*\{[^{}]*?\bname"?\s*=\s*"([^"]+)"/gi,
  /(?:cluster_?role|role_?name|role_?ref|existing_?role)\w*(?:\.name)?["']?\s*[:=]\s*["']?([\w:.-]+)/gi,
]

function mentionsRole(file: SourceFile, { model: { metadata } }: IndexedRole): boolean {
  if (!file.text().includes(metadata.name)) return false
  const text = blankCommentLines(file.text())
  return ROLE_MENTIONS.some(pattern => [...text.matchAll(pattern)].some(([, name]) => name === metadata.name))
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
          ? { file, subjects: normalize(/^subjects:.*(?:\n[ -].*)*/m.exec(document)?.[0] ?? '') }
          : []
      }),
  )
  const rendered = evaluated.filter(object => object.rendered)
  const isRendered = ({ file }: { file: SourceFile }) => rendered.some(({ uri }) => uri === file.uri)
  const known = new Set(bindings.filter(isRendered).map(({ subjects }) => subjects))
  return known.size > rendered.length
    ? bindings.findLast(isRendered)?.file
    : bindings.find(({ subjects }) => !known.has(subjects))?.file
}

const WRITTEN_NAME = /^kind: .*Role\b.*\nmetadata:(?:\n[ {].*)*?\n +name: *(.+)/gm

const normalize = (written: string): string => written.replace(/["'\s]|(?<=\{\{)-|-(?=\}\})/g, '')
