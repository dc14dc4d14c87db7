/** Searches all files for an object that one installation lacks, so that an answer does not say that no file has it. */

import type { AreTogether } from '../../analyzers/contract/context.ts'
import { isScriptFileName, isTerraformFile, isYamlFileName, toTypedPath } from '../../base/file-names.ts'
import { memoize, memoizeByJson, once } from '../../base/memoize.ts'
import { prefilter } from '../../base/prefilter.ts'
import { runSync } from '../../base/task.ts'
import type { FileSearch, NamedText, SearchedName } from '../../cluster/search-scope.ts'
import { FILES_NAMESPACE } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader, structAt } from '../../objects/struct-reader.ts'
import type { SourceFile } from '../files/source-file.ts'
import { isBindingObject, readDeclaredParticipants } from '../snapshot/declared-participants.ts'
import type { Snapshot } from '../snapshot/snapshot.ts'
import { ANYWHERE, canBeSameNamespace } from '../target-selection/contents.ts'
import { createObjectTieTest } from '../target-selection/ties.ts'
import { readObjectName } from '../targets/resource.ts'
import { listPassedTexts } from './passed-texts.ts'

/** What an analyzer can look up in the files around its cluster. */
export interface FileLookups {
  isInFiles: FileSearch
  listTexts(): readonly NamedText[]
  areTied?: AreTogether
}

export const createFileLookups = (snapshot: Snapshot): FileLookups => ({
  isInFiles: createFileSearch(snapshot),
  areTied: snapshot.memo(createObjectTieTest),
  listTexts: once(() => listPassedTexts(snapshot, mayDescribeCluster)),
})

const mayDescribeCluster = (file: SourceFile): boolean =>
  isYamlFileName(file.path) ||
  isTerraformFile(file.path) ||
  /\.(?:tf\.json|hcl)$/.test(file.path) ||
  isScriptFileName(toTypedPath(file))

/** Creates a test for a name in any build or file, also in disabled files, templates and rejected objects. */
function createFileSearch(snapshot: Snapshot): FileSearch {
  const indexBuilds = once(() =>
    indexNames(runSync(snapshot.targets()).built.flatMap(({ resources }) => resources.map(({ object }) => object))),
  )
  const indexFile = memoize((file: SourceFile) => indexNames(file.objects()))
  return memoizeByJson(({ type, name, namespace = ANYWHERE }: SearchedName) => {
    const place = namespace === FILES_NAMESPACE ? ANYWHERE : namespace
    const hasName = (index: ReturnType<typeof indexNames>) =>
      index.get(name)?.some(declared => declared.type === type && canBeSameNamespace(declared.namespace, place))
    const isInFile = (file: SourceFile) => mayHaveName(file.text(), name) && hasName(indexFile(file))
    return hasName(indexBuilds()) || snapshot.files.values().some(isInFile)
  })
}

const indexNames = (objects: readonly KubernetesObject[]) =>
  Map.groupBy(
    objects.flatMap(object => object.memo(listNames)),
    ({ name }) => name,
  )

const mayHaveName = prefilter((text: string, name: string) => text.includes(name))

function listNames(object: KubernetesObject): (SearchedName & { namespace: string })[] {
  const { name, namespace } = readObjectName(object)
  const names = [{ type: object.kind ?? '', name, namespace }, ...object.memo(readDeclaredParticipants)]
  if (!isBindingObject(object))
    return isCustomResource(object) ? [...names, { type: 'custom resource', name, namespace }] : names
  const roleRef = structAt(createReader(object.root, object.path), 'roleRef')
  return [...names, { type: `binding of ${roleRef.text('kind')}`, name: roleRef.text('name'), namespace }]
}

const isCustomResource = ({ apiVersion = '' }: KubernetesObject): boolean =>
  apiVersion.includes('.') && !apiVersion.includes('.k8s.io/')
