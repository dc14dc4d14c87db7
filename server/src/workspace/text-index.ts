import type { Analyzer } from '../analyzers/analyzer.ts'
import { createDeployedObjects, type DeployedObjects } from '../analyzers/deployed-objects.ts'
import { analyzers } from '../analyzers/index.ts'
import { groupBy } from '../base/group-by.ts'
import { memoize } from '../base/memoize.ts'
import { runSync, type Task } from '../base/task.ts'
import { type ClusterPart, clusterOf, EMPTY_PART, type ManifestCluster } from '../cluster/cluster.ts'
import { expectedRequests, hasExpectations } from '../features/query/comments/read.ts'
import type { KubernetesObject } from '../objects/object.ts'
import type { StreamDocument, YamlDocument, YamlStream } from '../yaml/document.ts'
import { PLACEHOLDER } from '../yaml/placeholder.ts'
import { hasSameContent } from '../yaml/same-content.ts'
import type { FindDeployed } from './around.ts'
import { readContents } from './document-contents.ts'
import { mayHaveDeployer } from './kustomize/deployers.ts'
import { isKustomization } from './kustomize/kustomization.ts'
import { type FindKustomizeUse, kustomizeInput, readKustomizations } from './kustomize/kustomize-use.ts'
import type { Contents } from './scenarios/target-namespaces.ts'
import type { SupportedObject } from './supported-objects.ts'

/**
 * The contents of many files, updated file by file: an edit only costs the documents that it touches. Objects are
 * stored as if their document were a whole file, because it can move at any time; `placeOf` returns its current place.
 */
export interface TextIndex {
  /** Replaces the content of the URI; undefined if the file was removed. */
  put(uri: string, stream: YamlStream | undefined): void
  get(uri: string): YamlStream | undefined
  /** Does one step of building the changed kustomizations, and returns whether more are left. Questions do the rest at once. */
  buildStep(): boolean
  cluster(): ManifestCluster
  deployed: FindDeployed
  findKustomizeUse: FindKustomizeUse
  /** Every object whose kind depends on related objects, in the order of the files. */
  objects(): readonly SupportedObject[]
  /** Everything that answers are about. */
  contents(): Contents
  /** Increases with every change that can affect the document's problems; 0 if nothing else affects them. */
  stateOf(document: YamlDocument): number
  /** Whether its place was taken by a document with the same content, which does not change the state of others. */
  isReplaced(document: YamlDocument): boolean
  /** Increases with every change that can affect any document. */
  state(): number
  placeOf(object: Pick<KubernetesObject, 'uri' | 'outer'>): StreamDocument | undefined
}

/** The parts of a document that others may depend on. */
interface Held {
  part: ClusterPart
  /** Objects whose kind depends on related objects. */
  objects: readonly SupportedObject[]
  /** The names of the groups of related objects that they belong to, with the members of each. */
  groups: ReadonlyMap<string, readonly KubernetesObject[]>
  /** These groups, and those of objects whose namespace is missing or a template value, which can be in any. */
  dependsOn: readonly string[]
  /** The groups for the namespaces of its workloads. If one is empty, its problems depend on every object. */
  ofWorkloads: readonly string[]
  /** It has expectations, whose answers can depend on every object. */
  dependsOnAll: boolean
}

interface GroupState {
  state: number
  /** The number of documents with objects, for each file. */
  documents: Map<string, number>
}

export function openTextIndex(): TextIndex {
  const texts = new Map<string, YamlStream>()
  const known = new WeakMap<YamlDocument, Held>()
  const replaced = new WeakSet<YamlDocument>()
  const groups = new Map<string, GroupState>()
  const arounds = new Map<Analyzer, { state: number; deployed: DeployedObjects }>()
  let findUse: FindKustomizeUse = () => undefined
  let building: Task<void> | undefined
  let hasKustomization = false
  let edits = 0
  let state = 0
  let clusterState = 0
  /** The same without changes of comments and formatting. */
  let content = 0
  let clusterContent = 0

  const heldIn = ({ documents }: YamlStream): Held[] => documents.map(({ document }) => known.get(document) ?? NOTHING)
  const inOrder = keptFor((): Held[] => [...texts].sort(byUri).flatMap(([, stream]) => heldIn(stream)))
  const objects = keptFor(() => inOrder(state).flatMap(held => held.objects))
  const documentsNow = keptFor(() =>
    [...texts]
      .sort(byUri)
      .flatMap(([uri, { documents }]) => documents.map(at => ({ uri, document: { ...at, offset: 0, line: 0 } }))),
  )
  const clusterNow = keptFor(() => clusterOf(inOrder(state).map(({ part }) => part)))

  function groupNamed(name: string): GroupState {
    const known = groups.get(name)
    if (known) return known
    const group = { state: 0, documents: new Map() }
    groups.set(name, group)
    return group
  }

  /** `by`: 1 if a document was added to the file, -1 if it was removed. */
  function count(uri: string, { part, groups: names }: Held, by: 1 | -1, isSame: boolean): void {
    if (part === EMPTY_PART && names.size === 0) return
    state++
    if (!isSame) content = state
    if (part !== EMPTY_PART) clusterState = state
    if (part !== EMPTY_PART && !isSame) clusterContent = state
    for (const name of names.keys()) {
      const group = groupNamed(name)
      if (!isSame) group.state = state
      const documents = (group.documents.get(uri) ?? 0) + by
      if (documents > 0) group.documents.set(uri, documents)
      else group.documents.delete(uri)
    }
  }

  function heldBy(uri: string, { document, index }: StreamDocument): Held {
    const held = known.get(document) ?? readHeld(uri, { document, index, offset: 0, line: 0 }, findUse)
    known.set(document, held)
    return held
  }

  /** After a change of kustomizations, reads the files again with which kustomize now does something else. */
  function* build(): Task<void> {
    const before = findUse
    const after = yield* readKustomizations(documentsNow(edits))
    for (const uri of texts.keys()) if (after(uri)) yield
    // From here on there is no pause, so that an edit never finds half of the files read again.
    findUse = after
    for (const [uri, { documents }] of texts) {
      if (before(uri)?.text === findUse(uri)?.text) continue
      for (const at of documents) {
        count(uri, known.get(at.document) ?? NOTHING, -1, false)
        known.delete(at.document)
        count(uri, heldBy(uri, at), 1, false)
      }
    }
  }

  function applyUses(): void {
    if (building) runSync(building)
    building = undefined
  }

  const isEmpty = (name: string): boolean => !groups.get(name)?.documents.size

  const inGroup = (name: string): KubernetesObject[] =>
    [...(groups.get(name)?.documents.keys() ?? [])]
      .sort()
      .flatMap(uri => texts.get(uri) ?? [])
      .flatMap(stream => heldIn(stream).filter(held => held.groups.has(name)))
      .flatMap(held => held.groups.get(name) ?? [])

  const aroundNow = (analyzer: Analyzer): DeployedObjects =>
    createDeployedObjects({
      cluster: clusterNow(clusterState),
      get objects() {
        return objects(state).flatMap(found => (found.analyzer === analyzer ? [found.object] : []))
      },
      documents: () => documentsNow(edits),
      partition: memoize((key: string) => inGroup(groupName(analyzer, key))),
      keys() {
        const prefix = groupName(analyzer, '')
        return [...groups].flatMap(([name, { documents }]) =>
          documents.size > 0 && name.startsWith(prefix) ? [name.slice(prefix.length)] : [],
        )
      },
    })

  return {
    put(uri, stream) {
      const before = texts.get(uri)
      if (before === stream) return
      const { gone, come } = changedDocuments(before?.documents ?? [], stream?.documents ?? [])
      const isSame = gone.some(({ document }) => known.get(document) !== NOTHING) && haveSameContent(gone, come)
      for (const { document } of gone) {
        count(uri, known.get(document) ?? NOTHING, -1, isSame)
        if (isSame) replaced.add(document)
      }
      for (const at of come) {
        count(uri, heldBy(uri, at), 1, isSame)
        replaced.delete(at.document)
      }
      if (stream) texts.set(uri, stream)
      else texts.delete(uri)
      edits++
      building &&= build()
      const isPatch = findUse(uri)?.isPatch === true
      const isDeployer = [...gone, ...come].some(({ document }) => mayHaveDeployer(document.text))
      hasKustomization ||= isKustomization(uri)
      const mayBeMissed = hasKustomization && !(before && stream)
      if (isPatch || isDeployer || mayBeMissed || isKustomization(uri)) content = ++state
      // The expectations of a file share a limit, so those of one document decide whether others are checked.
      if (isSame && requestsIn(gone) !== requestsIn(come)) content = ++state
      const inputOf = (documents: StreamDocuments) =>
        documents.map(document => kustomizeInput({ uri, document }, isPatch)).join('\n')
      if (inputOf(gone) === inputOf(come)) return
      building = build()
      if (findUse(uri)) content = ++state
    },
    get: uri => texts.get(uri),
    buildStep() {
      if (building?.next().done) building = undefined
      return building !== undefined
    },
    cluster() {
      applyUses()
      return clusterNow(clusterState)
    },
    findKustomizeUse(uri) {
      applyUses()
      return findUse(uri)
    },
    deployed(analyzer) {
      applyUses()
      const before = arounds.get(analyzer)
      if (before?.state === state) return before.deployed
      const deployed = aroundNow(analyzer)
      arounds.set(analyzer, { state, deployed })
      return deployed
    },
    objects() {
      applyUses()
      return objects(state)
    },
    contents() {
      applyUses()
      return { objects: objects(state), cluster: clusterNow(clusterState), documents: documentsNow(edits) }
    },
    stateOf(document) {
      applyUses()
      const { dependsOn, dependsOnAll, ofWorkloads } = known.get(document) ?? NOTHING
      if (dependsOnAll || ofWorkloads.some(isEmpty)) return content
      let latest = 0
      for (const name of dependsOn) {
        latest = Math.max(latest, groupNamed(name).state, clusterContent)
      }
      return latest
    },
    isReplaced: document => replaced.has(document),
    state() {
      applyUses()
      return state
    },
    placeOf: ({ uri, outer }) => texts.get(uri)?.documents.find(({ document }) => document === outer),
  }
}

const NOTHING: Held = {
  part: EMPTY_PART,
  objects: [],
  groups: new Map(),
  dependsOn: [],
  ofWorkloads: [],
  dependsOnAll: false,
}

const byUri = ([a]: [string, unknown], [b]: [string, unknown]): number => (a < b ? -1 : 1)

type StreamDocuments = readonly StreamDocument[]

/** The changed documents between the unchanged ones at the start and the end. */
function changedDocuments(
  before: StreamDocuments,
  after: StreamDocuments,
): { gone: StreamDocuments; come: StreamDocuments } {
  const isSame = (a: number, b: number): boolean => before[a]?.document === after[b]?.document
  const shorter = Math.min(before.length, after.length)
  let head = 0
  while (head < shorter && isSame(head, head)) head++
  let tail = 0
  while (tail < shorter - head && isSame(before.length - 1 - tail, after.length - 1 - tail)) tail++
  return { gone: before.slice(head, before.length - tail), come: after.slice(head, after.length - tail) }
}

const requestsIn = (documents: StreamDocuments): string =>
  documents.map(({ document }) => expectedRequests(document)).join()

const haveSameContent = (gone: StreamDocuments, come: StreamDocuments): boolean =>
  gone.length === come.length &&
  gone.every(({ document }, i) => hasSameContent(document, (come[i] as StreamDocument).document))

function readHeld(uri: string, at: StreamDocument, findKustomizeUse: FindKustomizeUse): Held {
  const { supported, part } = readContents(uri, at, { findKustomizeUse })
  const objects = supported.filter(({ analyzer }) => analyzer.partitionKey !== undefined)
  if (objects.length === 0 && part === EMPTY_PART) return NOTHING
  const groups = new Map<string, KubernetesObject[]>()
  for (const [name, found] of groupBy(objects, ({ analyzer, object }) => groupOf(analyzer, object))) {
    groups.set(
      name,
      found.map(({ object }) => object),
    )
  }
  const movable = objects.flatMap(({ analyzer, object }) => (object.isMovable ? groupName(analyzer, PLACEHOLDER) : []))
  // Like an object whose namespace a template fills in, a movable one concerns all others.
  for (const name of movable) if (!groups.has(name)) groups.set(name, [])
  const dependsOnAll = objects.length > 0 && hasExpectations(at.document)
  const open = objects.flatMap(({ analyzer }) => ['default', PLACEHOLDER].map(key => groupName(analyzer, key)))
  const ofWorkloads = part.workloads.flatMap(({ namespace }) =>
    analyzers.flatMap(analyzer => (analyzer.checkWorkload ? groupName(analyzer, namespace) : [])),
  )
  return {
    part,
    objects,
    groups,
    dependsOn: [...new Set([...groups.keys(), ...open, ...ofWorkloads])],
    ofWorkloads,
    dependsOnAll,
  }
}

const groupName = (analyzer: Analyzer, key: string): string => `${analyzer.id} ${key}`

const groupOf = (analyzer: Analyzer, object: KubernetesObject): string =>
  groupName(analyzer, analyzer.partitionKey?.(object) ?? '')

/** Computes a value again if the state has changed. */
function keptFor<T>(work: () => T): (state: number) => T {
  let kept: { state: number; value: T } | undefined
  return state => {
    if (kept?.state !== state) kept = { state, value: work() }
    return kept.value
  }
}
