import type { ExplanationDraft } from '../../analyzers/explanation.ts'
import type { ApiRequest, Request } from '../../api/request.ts'
import { groupBy } from '../../base/group-by.ts'
import { memoizeByObject, memoizeLast } from '../../base/memoize.ts'
import type { ManifestCluster } from '../../cluster/cluster.ts'
import { serviceAccountOf } from '../../kubernetes/identities.ts'
import { appliedTo, dependsOnTargetNamespace, FILES_NAMESPACE } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { canDiffer } from '../../objects/object.ts'
import { readObjectMeta } from '../../objects/object-meta.ts'
import type { SourceDocument } from '../../objects/source-documents.ts'
import { readerOf } from '../../objects/struct-reader.ts'
import type { SupportedObject } from '../supported-objects.ts'

/** Supported objects and their cluster. */
export interface Contents {
  objects: readonly SupportedObject[]
  cluster: ManifestCluster
  /** The documents of all files. With them, answers are about what kustomize builds, and about each variant. */
  documents?: readonly SourceDocument[] | undefined
}

/** The contents after the files are applied to a namespace, which may be unknown. */
export const contentsIn = ({ objects, cluster }: Contents, namespace = FILES_NAMESPACE): Contents => ({
  objects: latestObjects(
    objects.map(({ object, analyzer }) => ({ object: object.memo(objectIn)(namespace), analyzer })),
  ),
  cluster: cluster.memo(clusterIn)(namespace),
})

/** Variants and the cases of templates have most of their objects in common, and so share what is read from them. */
const objectIn = (object: KubernetesObject): ((namespace: string) => KubernetesObject) =>
  dependsOnTargetNamespace(object) ? memoizeLast(name => appliedTo(object, name)) : () => object

const clusterIn = (cluster: ManifestCluster) => memoizeLast(cluster.appliedTo)

/**
 * The namespaces to which files may be applied, as far as they can change the answer to a request: those that it names,
 * and any other. The first is the most likely. For requests about "default", only named ones: kubectl uses it for
 * requests and for files without a namespace.
 */
export const targetNamespaces = (request: Request, contents: Contents): string[] =>
  targetsAmong(namespacesIn(request, contents), contents)

const dependOnTargetNamespace = memoizeByObject((objects: Contents['objects']): boolean =>
  objects.some(({ object }) => dependsOnTargetNamespace(object)),
)

/** The same for a question that only these namespaces can matter to. */
export function targetsAmong(namespaces: readonly string[], { objects, cluster }: Contents): string[] {
  if (!cluster.isOpen && !dependOnTargetNamespace(objects)) return [FILES_NAMESPACE]
  const named = [...new Set(namespaces)].filter(name => name !== '')
  return named.includes('default') ? named : [...named, FILES_NAMESPACE]
}

function namespacesIn(request: Request, { objects }: Contents): string[] {
  if ('volume' in request) return [request.pod.namespace]
  if ('verb' in request) return [request.namespace ?? '', ...accountsOf(request).map(one => one.namespace)]
  // Callers of the library can pass anything.
  if (!('to' in request && 'from' in request)) return []
  const ends = [request.to, request.from].flatMap(end => ('ip' in end ? [] : [end.namespace]))
  const named = ends.filter(name => name !== undefined)
  // An end in the namespace of the files can be in any namespace that the policies name.
  return named.length === ends.length ? named : [...named, ...writtenNamespaces(objects).slice(0, MAX)]
}

const MAX = 10

/** The service accounts among the users. */
export const accountsOf = ({
  user,
  actingAs,
}: Pick<ApiRequest, 'user' | 'actingAs'>): { namespace: string; name: string }[] =>
  [user, actingAs].flatMap(one => {
    const name = typeof one === 'string' ? one : one?.name
    return (name === undefined ? undefined : serviceAccountOf(name)) ?? []
  })

const writtenNamespaces = (objects: readonly SupportedObject[]): string[] => [
  ...new Set(objects.map(({ object: { root, path } }) => readObjectMeta(readerOf(root, path)).namespace)),
]

type Explanations = readonly ExplanationDraft[]

/** What answers can depend on: "the namespace …", and the condition under which one of them is right. */
export interface Difference {
  reason: string
  condition: string
}

export const appliedIn = (namespace: string): Difference => ({
  reason: 'the namespace that these files are applied to',
  condition: `these files are applied to ${namespace}`,
})

export const WITH_BRANCHES: Difference = {
  reason: "the template's conditions",
  condition: "the template's conditions are true",
}

export const WITH_SOME_BRANCHES: Difference = {
  ...WITH_BRANCHES,
  condition: "only some of the template's conditions are true",
}

/** The answers of one engine in different cases, the most likely first. Those that differ depend on the case. */
export const combineExplanations = (
  answers: readonly Explanations[],
  differences: readonly Difference[],
): Explanations =>
  (answers.find(list => list.length > 0) ?? []).map((first, i) =>
    joinedOne(
      first,
      answers.map(list => list[i]),
      differences,
    ),
  )

function joinedOne(
  first: ExplanationDraft,
  answers: readonly (ExplanationDraft | undefined)[],
  differences: readonly Difference[],
): ExplanationDraft {
  // Without roles nothing is allowed, and without policies everything is.
  const allowedBy = (answer: ExplanationDraft | undefined): boolean | 'depends' =>
    answer?.kind === 'rbac' || answer?.kind === 'network-policy' ? answer.outcome.allowed : first.kind !== 'rbac'
  const last = allowedBy(answers.at(-1))
  const likely = answers.findIndex(answer => allowedBy(answer) !== last)
  const answer = answers[likely] ?? first
  const difference = differences[likely]
  if (!difference || (answer.kind !== 'network-policy' && answer.kind !== 'rbac')) return first
  return dependingOn(answer, difference)
}

/** An answer that is only right under a condition. */
export function dependingOn(
  answer: Extract<ExplanationDraft, { kind: 'network-policy' | 'rbac' }>,
  { reason, condition }: Difference,
): ExplanationDraft {
  const changed = { allowed: 'depends' as const, dependsOn: [reason, ...(answer.outcome.dependsOn ?? [])] }
  const verdict = (more?: string): string => answer.verdict(more === undefined ? condition : `${more} and ${condition}`)
  return answer.kind === 'rbac'
    ? { ...answer, verdict, outcome: { ...answer.outcome, ...changed } }
    : { ...answer, verdict, outcome: { ...answer.outcome, ...changed } }
}

/** If a file has several objects with the same name, kubectl applies the last one over the others. */
function latestObjects(objects: readonly SupportedObject[]): SupportedObject[] {
  const identityOf = ({ object, analyzer }: SupportedObject) => analyzer.applyDefaults && object.memo(identityInFile)
  const byName = groupBy(objects, identityOf)
  return objects.filter(one => {
    const identity = identityOf(one)
    return identity === undefined || byName.get(identity)?.at(-1) === one
  })
}

/** undefined if others can be applied next to it: a template can choose between objects with the same name. */
function identityInFile(object: KubernetesObject): string | undefined {
  const metadata = readerOf(object.root, object.path).struct('metadata')
  const name = metadata?.text('name')
  if (!name || object.outerPath.length > 0 || canDiffer(object)) return undefined
  return [object.uri, object.kind, metadata?.text('namespace'), name].join(' ')
}
