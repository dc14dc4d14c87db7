import { objectsOf } from '../../kinds/objects.ts'
import { groupBy } from '../../objects/group-by.ts'
import type { Build } from '../../objects/object.ts'
import { readObjectMeta } from '../../objects/object-meta.ts'
import { readerOf } from '../../objects/struct-reader.ts'
import { memoize } from '../../yaml/memoize.ts'
import type { PlacedDocument } from '../placed-documents.ts'
import { nameKey, newName } from './as-built.ts'
import { isKustomization, type Kustomization, pathOf } from './kustomization.ts'
import { type Changes, readTakenFiles } from './taken-files.ts'

/** What kustomize does with a file that a kustomization takes in. */
export interface KustomizeUse {
  /** The file contains patches: parts of objects, which no cluster receives as they are. */
  isPatch: boolean
  /** The namespace that its objects get; "" if there is none, or if overlays set different ones. */
  namespace: string
  build: Build
  /** The folder of a kustomization whose patches contain the name. */
  patchesOf(name: string): string | undefined
  /** Uses with the same text are the same. */
  text: string
}

export type FindKustomizeUse = (uri: string) => KustomizeUse | undefined

/** Reads the kustomizations among the documents, without running kustomize. */
export function readKustomizations(documents: readonly PlacedDocument[]): FindKustomizeUse {
  const taken = readTakenFiles(documents)
  if (!taken) return () => undefined
  const documentsAt = groupBy(documents, ({ uri }) => pathOf(uri))
  const documentsOf = groupBy(
    documents.flatMap(document => taken.usersOf(pathOf(document.uri)).map(by => ({ by, document }))),
    ({ by }) => by,
  )
  /** The objects of a document, with their names after the outermost kustomization. */
  const builtFrom = memoize((document: PlacedDocument) => {
    const names: [string, string][] = []
    const accounts: string[] = []
    for (const changes of taken.changesTo(pathOf(document.uri)).slice(0, 1)) {
      for (const { kind, namespace, name } of namedIn(document)) {
        const renamed = newName(name, changes)
        names.push([nameKey(kind, '', name), renamed], [nameKey(kind, changes.namespace || namespace, name), renamed])
        if (kind === 'ServiceAccount') accounts.push(`${namespace}/${name}`)
      }
    }
    return { names, accounts, hash: hashOf(`${names} ${accounts}`) }
  })
  const builtBy = memoize((by: Kustomization) => {
    const built = (documentsOf.get(by) ?? []).map(({ document }) => builtFrom(document))
    return {
      names: new Map(built.flatMap(one => one.names)),
      accounts: new Set(built.flatMap(one => one.accounts)),
      hash: hashOf(built.map(one => one.hash).join()),
    }
  })
  const patchTextOf = memoize(({ patchText, patches }: Kustomization): string =>
    [patchText, ...patches.flatMap(path => documentsAt.get(path) ?? []).map(textOf)].join('\n').trim(),
  )

  const sharedUse = memoize((path: string): Omit<KustomizeUse, 'isPatch'> | undefined => {
    const changes = taken.changesTo(path)
    if (!changes[0]) return undefined
    const { namespace, prefix, suffix, labels } = changes[0]
    const users = taken.usersOf(path)
    const folderOf = (isIt: (one: Kustomization) => boolean): string | undefined => users.find(isIt)?.folder
    const hasNamespace = isSame(changes, one => one.namespace)
    const hasNames = isSame(changes, ({ prefix, suffix }) => [prefix, suffix])
    const hasLabels = isSame(changes, one => one.labels)
    const use = {
      namespace: hasNamespace ? namespace : '',
      build: {
        ...(hasNames ? { prefix, suffix } : { prefix: '', suffix: '' }),
        labels: hasLabels ? labels : [],
        selectorLabels: users.flatMap(({ folder, labels }) =>
          labels.flatMap(({ to, added }) => (to === 'selectors' ? added : [])).map(pair => [...pair, folder] as const),
        ),
        overlays: changes.map(one => one.outermost),
        unknown: {
          namespaces: hasNamespace ? undefined : folderOf(one => one.namespace !== ''),
          names: hasNames ? undefined : folderOf(one => one.prefix + one.suffix !== ''),
          selectors: hasLabels ? undefined : folderOf(one => one.labels.length > 0),
          policies: folderOf(one => mayPatch(patchTextOf(one), 'NetworkPolicy')),
          roles: folderOf(one => mayPatch(patchTextOf(one), 'Role')),
          workloads: folderOf(one => OF_PODS.test(patchTextOf(one))),
          overlays: taken.onlyWith(path),
          object: undefined,
        },
      },
    }
    const together = users.map(builtBy)
    const names = hasNames ? together.map(one => one.names) : []
    const accounts = together.map(one => one.accounts)
    const text = JSON.stringify([use, together.map(one => one.hash)])
    const patchesOf = (name: string) => folderOf(one => name !== '' && patchTextOf(one).includes(name))
    return { ...use, patchesOf, build: { ...use.build, names, accounts }, text }
  })

  return memoize(uri => {
    const path = pathOf(uri)
    const use = sharedUse(taken.representativeOf(path))
    if (!use) return undefined
    const [isPatch, isLeftOut] = [taken.isPatch(path), taken.isLeftOut(path)]
    const build = isLeftOut
      ? { ...use.build, overlays: [], unknown: { ...use.build.unknown, overlays: path } }
      : use.build
    return { ...use, isPatch, build, text: `${isPatch} ${isLeftOut} ${use.text}` }
  })
}

const isSame = (all: readonly Changes[], part: (one: Changes) => unknown): boolean =>
  new Set(all.map(one => JSON.stringify(part(one)))).size === 1

const textOf = ({ document }: PlacedDocument): string => document.document.text

/** What connections depend on, in patches of workloads and Namespaces. */
const OF_PODS = /\b(?:labels|hostNetwork)\b/

/** Patches that name no kind can concern any object. */
const mayPatch = (patchText: string, kind: string): boolean =>
  patchText !== '' && (patchText.includes(kind) || !patchText.includes('kind'))

/** Distinguishes texts that are too long to keep. */
function hashOf(text: string): number {
  let hash = 0
  for (let i = 0; i < text.length; i++) hash = (Math.imul(hash, 31) + text.charCodeAt(i)) | 0
  return hash
}

/** What other files depend on if they are built together: kustomizations, and the names of objects. */
export const kustomizeInput = (placed: PlacedDocument): string =>
  isKustomization(placed.uri) ? textOf(placed) : JSON.stringify(namedIn(placed))

const namedIn = ({ uri, document }: PlacedDocument): { kind: string; namespace: string; name: string }[] =>
  objectsOf(uri, document).map(({ kind = '', root, path }) => {
    const { namespace, name } = readObjectMeta(readerOf(root, path))
    return { kind, namespace, name }
  })
