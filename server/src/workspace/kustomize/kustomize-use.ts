import { objectsOf } from '../../analyzers/objects.ts'
import { groupBy } from '../../base/group-by.ts'
import { memoize } from '../../base/memoize.ts'
import { flatMapTask, mapTask, type Task } from '../../base/task.ts'
import { isDns1123Label } from '../../kubernetes/names.ts'
import type { AddedLabels } from '../../objects/object.ts'
import type { SourceDocument } from '../../objects/source-documents.ts'
import { createBuilder } from './build.ts'
import { mayHaveDeployer, targetIn } from './deployers.ts'
import { isKustomization, type Kustomization, pathOf, withFolders } from './kustomization.ts'
import { findOverwritten, keyInFile, type Overwritten } from './overwritten.ts'
import { type Project, readProject } from './project.ts'
import { nameOf, type Resource } from './resource.ts'

/** What the problems of a file depend on, if a kustomization takes it in. */
export interface KustomizeUse {
  /** The file contains patches: parts of objects, which no cluster receives as they are. */
  isPatch: boolean
  /** An overlay patches one of its objects, or all overlays delete one. */
  isPatched: boolean
  /** The namespace that its objects get; "" if there is none, or if overlays set different ones. */
  namespace: string
  /** The labels that all overlays add, and those that any adds. */
  labels: readonly AddedLabels[]
  anyLabels: readonly AddedLabels[]
  /** The service accounts of each overlay, as their files name them: "system/manager". For kustomize, no namespace is "default". */
  accounts: readonly ReadonlySet<string>[]
  overwritten: Overwritten
  /** Uses with the same text are the same. */
  text: string
}

export type FindKustomizeUse = (uri: string) => KustomizeUse | undefined

/** Reads the kustomizations among the documents, without running kustomize. */
export function* readKustomizations(documents: readonly SourceDocument[]): Task<FindKustomizeUse> {
  if (!documents.some(({ uri }) => isKustomization(uri))) return () => undefined
  const project = readProject(documents)
  const builds = yield* mapTask(deployedOverlays(project), createBuilder(project, 'problems'))
  const ways = yield* flatMapTask(builds, ({ resources }) => {
    const written = resources.flatMap(({ object, names }) =>
      object.kind === 'ServiceAccount' ? names.slice(0, 1) : [],
    )
    const accounts = new Set(written.map(({ namespace, name }) => `${namespace || 'default'}/${name}`))
    return resources.flatMap(({ object, names, namespace: moved, labels, optional }) => {
      // A file that its kustomization does not name can also be applied alone. "system" is the placeholder of Kubebuilder.
      const own = optional === pathOf(object.uri) ? names[0]?.namespace : undefined
      const namespace = own && own !== 'system' ? own : moved
      const uris = new Set([object.uri, ...(object.patches ?? []).map(patch => patch.object.uri)])
      return Array.from(uris, uri => ({
        uri,
        object,
        key: keyInFile(object.kind, names[0]?.name),
        namespace,
        labels,
        accounts,
      }))
    })
  })
  const waysTo = groupBy(ways, ({ uri }) => uri)
  const hash = memoize((part: AddedLabels | ReadonlySet<string>) =>
    hashOf(JSON.stringify('to' in part ? part : [...part])),
  )
  return memoize(uri => {
    if (!project.isTaken(pathOf(uri)) && !waysTo.has(uri)) return undefined
    const own = waysTo.get(uri) ?? []
    const isPatch = project.isPatch(pathOf(uri))
    const [first = '', ...others] = new Set(own.map(one => one.namespace))
    const namespace = others.length === 0 ? first : ''
    const counts = groupBy(
      own.flatMap(one => one.labels),
      one => one,
    )
    const anyLabels = [...counts.keys()]
    const labels = anyLabels.filter(one => counts.get(one)?.length === own.length)
    const accounts = [...new Set(own.map(one => one.accounts))]
    const overwritten = findOverwritten(own.filter(({ object }) => object.uri === uri))
    const keys = new Set(own.map(({ key }) => key))
    const isDeleted = ({ object }: Resource) => !keys.has(keyInFile(object.kind, nameOf(object).name))
    const isPatched =
      own.some(({ object }) => object.patches?.length || object.changedBy !== undefined) ||
      (!isPatch && project.resourcesAt(pathOf(uri)).some(isDeleted))
    const text = [
      isPatched,
      isPatch,
      namespace,
      labels.map(hash),
      anyLabels.map(hash),
      accounts.map(hash),
      hashOf(JSON.stringify([...overwritten])),
    ].join(' ')
    return { isPatch, isPatched, namespace, labels, anyLabels, accounts, overwritten, text }
  })
}

/** The overlays, each in the namespace that Flux or Argo CD moves it to, if that is certain. */
function deployedOverlays({ overlays, deployers, kustomizationAt }: Project): Kustomization[] {
  // A path starts at the root of the repository, which is one of the folders around the deployer.
  // One such as "./deploy" often means another repository.
  const deployersOf = groupBy(
    deployers.filter(({ path }) => path.includes('/')),
    ({ object, path }) =>
      ['.', ...withFolders(pathOf(object.uri, '..'))].map(root => kustomizationAt(pathOf(root, path))).find(Boolean),
  )
  return overlays.map(overlay => {
    const [namespace, ...others] = new Set(deployersOf.get(overlay)?.map(({ changes }) => targetIn(changes)))
    return namespace && others.length === 0 && isDns1123Label(namespace) ? { ...overlay, namespace } : overlay
  })
}

/** Distinguishes texts that are too long to keep. */
function hashOf(text: string): number {
  let hash = 0
  for (let i = 0; i < text.length; i++) hash = (Math.imul(hash, 31) + text.charCodeAt(i)) | 0
  return hash
}

/** What other files depend on if they are built together: kustomizations, deployers, patches, the names of objects, and vars. */
export const kustomizeInput = ({ uri, document }: SourceDocument, isPatch: boolean): string =>
  isPatch || isKustomization(uri) || mayHaveDeployer(document.document.text)
    ? document.document.text
    : JSON.stringify(
        objectsOf(uri, document).map(object => [object.kind, nameOf(object), object.document.text.includes('$(')]),
      )
