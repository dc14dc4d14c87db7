/** Recognizes the files that a generator writes. An edit of such a file is lost at the generator's next run. */

import { isGoFile, isGoSource } from '../../base/file-names.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { isIgnoredInRepository } from '../../workspace/dependents/configurations.ts'
import { listScriptLinesNaming, listScriptsAround } from '../../workspace/files/named-by-script.ts'
import { isInsideFolder, joinPath, listAncestorFolders, resolvePath } from '../../workspace/files/paths.ts'
import { writesPath } from '../../workspace/files/script-commands.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { findGeneratedRole, hasMarkersWithoutRole, looksGenerated } from '../markers/generated-roles.ts'

/** The "generated ... DO NOT EDIT" comment of Go's tools, or of `flux bootstrap`. */
const GENERATED_LINE = /^\W*(?:Code|This manifest was) generated .*DO NOT EDIT/m

/** Other tools have their own words. "Do not edit the names below" is only about a part of the file. */
const GENERATED_COMMENT =
  /do not (?:edit|modify)(?: (?:this|the) file\b| it\b| manually| directly| by hand|[ \t]*(?:$|[^\w ]))|(?:\bis|#) auto-?generated/im

/** `helm template` names the template above each object. */
const HELM_SOURCE = /^# Source: (\S+\/templates\/\S+)/m

/** The first line that is not a comment, "---" or empty. */
const CONTENT_LINE = /^(?!---)[ \t]*[^#\s]/m

/** Says how a file is known to be generated. Only the comments at its top are about the whole file. */
export function explainGenerated(uri: string, snapshot: Snapshot): string | undefined {
  const text = snapshot.files.get(uri)?.text() ?? ''
  if (GENERATED_LINE.test(text) || GENERATED_COMMENT.test(readTopComments(text)) || isInGeneratedFolder(uri, snapshot))
    return 'the file says that it is generated'
  const script = findWritingScript(uri, snapshot)
  return script && `${script.path} generates the file`
}

export const isGeneratedFile = (uri: string, snapshot: Snapshot): boolean =>
  explainGenerated(uri, snapshot) !== undefined

function findWritingScript(uri: string, snapshot: Snapshot): SourceFile | undefined {
  const workTree = snapshot.settings.findWorkTree?.(uri)
  const name = workTree?.nameOf(uri)
  if (!workTree || name === undefined) return undefined
  return snapshot
    .memo(listScriptsAround)
    .find(script => listScriptLinesNaming(name, workTree, [script]).some(line => writesPath(line, name)))
}

const readTopComments = (text: string): string => text.slice(0, CONTENT_LINE.exec(text)?.index)

const isInGeneratedFolder = (uri: string, snapshot: Snapshot): boolean =>
  isVendored(uri, snapshot) || isOutputOfChart(uri, snapshot)

/** Without its chart, such output is usually maintained by hand. */
function isOutputOfChart(uri: string, snapshot: Snapshot): boolean {
  const template = HELM_SOURCE.exec(readTopComments(snapshot.files.get(uri)?.text() ?? ''))?.[1]
  if (template === undefined) return false
  const files = [...snapshot.files.values(), ...(snapshot.settings.findWorkTree?.(uri)?.scan().files ?? [])]
  return files.some(({ path }) => `/${path}`.endsWith(`/${template}`))
}

/**
 * Whether a new file next to a generated one lasts, and is applied with it. A script that names the generated file,
 * other than to write it, applies or publishes it alone.
 */
export function canHaveFileBeside(uri: string, snapshot: Snapshot): boolean {
  const workTree = snapshot.settings.findWorkTree?.(uri)
  const name = workTree?.nameOf(uri)
  const lines = workTree && name !== undefined ? listScriptLinesNaming(name, workTree) : []
  return !isInGeneratedFolder(uri, snapshot) && lines.every(line => line.includes('>') || writesPath(line, name ?? ''))
}

/** `vendir sync` replaces each folder that a vendir.yml lists, unless it is `manual`. */
function isVendored(uri: string, { project }: Snapshot): boolean {
  const path = resolvePath(uri)
  return listAncestorFolders(path).some(folder => {
    const [first] = project().fileAt(joinPath(folder, 'vendir.yml'))?.stream().documents ?? []
    return createReader(first?.document.root, [])
      .structs('directories')
      .some(directory =>
        directory
          .structs('contents')
          .filter(content => !content.keys().includes('manual'))
          .some(content => isInsideFolder(path, joinPath(folder, `${directory.text('path')}/${content.text('path')}`))),
      )
  })
}

/** Whether an object is in a generated file. controller-gen does not mark the file of a role. */
export const isInGeneratedFile = (object: KubernetesObject, snapshot: Snapshot): boolean =>
  isGeneratedFile(object.uri, snapshot) ||
  looksGenerated(object, snapshot) ||
  findGeneratedRole(object, snapshot) !== undefined

/**
 * Whether controller-gen probably writes a role from markers that an edit cannot follow: they were not read, or no longer
 * resemble the role. A role that only has the generator's layout is maintained by hand.
 */
export function lacksItsMarkers(role: KubernetesObject, snapshot: Snapshot): boolean {
  if (!looksGenerated(role, snapshot) || findGeneratedRole(role, snapshot)) return false
  if (hasMarkersWithoutRole(snapshot)) return true
  const workTree = snapshot.settings.findWorkTree?.(role.uri)
  const readNames = new Set(Array.from(snapshot.files.keys(), uri => workTree?.nameOf(uri)))
  const files = workTree?.scan().files ?? []
  const hasMarkers = ({ path, text }: SourceFile) =>
    isGoFile(path) && isGoSource(path) && text().includes('kubebuilder:rbac')
  return files.some(file => !readNames.has(file.path) && hasMarkers(file) && !isIgnoredInRepository(file.path, files))
}
