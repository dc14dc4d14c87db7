/**
 * Finds a request's service account or workload in files that are normally not evaluated on their own, so that the
 * request still gets an answer. For example, config/default defines the account shop/web, but its only overlay moves it
 * to the namespace e2e. A request for shop/web is then answered from config/default.
 *
 * Three places are searched (rule 5 in README.md):
 * - the bases of overlays, by `findInstalledBases`
 * - disabled files and, after a pasted error, kustomizations in another namespace, by `withMissingAccount`
 * - the templates that a chart's values disable, by `enableComponent`
 */

import type { Participant } from '../../analyzers/contract/reads.ts'
import { isKustomization } from '../../base/file-names.ts'
import { prefilter } from '../../base/prefilter.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { WORKLOAD_KINDS } from '../../cluster/pod-places.ts'
import { inTargetNamespace } from '../../objects/applied-to.ts'
import type { ChartTarget } from '../charts/chart-target.ts'
import { canPrintKind } from '../charts/template-kinds.ts'
import { resolvePath } from '../files/paths.ts'
import { replaceSubjectAccounts } from '../kustomize/names.ts'
import type { Kustomization } from '../project/kustomization.ts'
import { listInputPaths, type Project } from '../project/project.ts'
import { listDeclaredParticipants } from '../snapshot/declared-participants.ts'
import type { Snapshot } from '../snapshot/snapshot.ts'
import { type Resource, readObjectName, withRoot } from '../targets/resource.ts'
import { isEnabled, isEntryPoint, type Target } from '../targets/target.ts'
import { isOperatorBundle } from './contents.ts'
import { findMatches, findMatchesInAnyNamespace } from './participants.ts'
import { hasParticipant, isAccountOrPods, mayHaveParticipant, type Query } from './query.ts'

/**
 * Finds the included kustomizations that are an installation of their own. Such a base defines an account or workload of
 * the query, and either sets its namespace or is the only build that has it there. Of nested bases, the outermost counts.
 */
export function* findInstalledBases(snapshot: Snapshot, built: readonly Target[], query: Query): Task<Target[]> {
  const builds = built.filter(target => isEnabled(target) && target.source !== 'files')
  if (isListOfHolders(query)) return yield* findBasesWithOwnAccounts(snapshot, builds)
  const participants = query.participants.filter(isAccountOrPods)
  if (participants.length === 0) return []
  const isDefinedByBuild = (participant: Participant) =>
    builds.some(target => definesInNamespace(target, participant) && !isOperatorBundle(target))
  const missingParticipants = participants.filter(participant => !isDefinedByBuild(participant))
  const project = snapshot.project()
  const { buildIncluded } = yield* snapshot.targets()
  const installedBases: Target[] = []
  const overlayBases = listBases(
    builds.filter(({ source }) => source === 'kustomization'),
    project,
  )
  // What an entry point deploys is one installation, so its bases are only searched for a name that it lacks.
  const entryPointBases = missingParticipants.length > 0 ? listBases(builds.filter(isEntryPoint), project) : []
  for (const kustomization of new Set([...overlayBases, ...entryPointBases])) {
    const wanted = overlayBases.includes(kustomization) ? participants : missingParticipants
    const candidates = [
      ...wanted.filter(participant => setsNamespaceOf(kustomization, participant)),
      ...missingParticipants.filter(
        ({ namespace }) => namespace && mentionsNamespace(kustomization, namespace, project),
      ),
    ]
    if (candidates.length === 0) continue
    const base = yield* buildIncluded(kustomization)
    if (candidates.some(participant => definesInNamespace(base, participant))) installedBases.push(base)
  }
  return installedBases.filter(base => !installedBases.some(outer => includesBase(outer, base)))
}

/** For a list of holders: the outermost bases that move an account into a namespace in which no build has it. */
function* findBasesWithOwnAccounts(snapshot: Snapshot, builds: readonly Target[]): Task<Target[]> {
  const project = snapshot.project()
  const { buildIncluded } = yield* snapshot.targets()
  const overlays = builds.filter(({ source }) => source === 'kustomization')
  const kustomizations = listBases(overlays, project)
  if (kustomizations.every(({ namespace }) => namespace === '')) return []
  const hasOwnAccount = (base: Target) =>
    listOwnAccounts(base).some(
      account =>
        definesInNamespace(base, account) &&
        listBases([base], project).some(kustomization => setsNamespaceOf(kustomization, account)) &&
        !builds.some(target => definesInNamespace(target, account) && !isOperatorBundle(target)),
    )
  const bases = (yield* mapTask(kustomizations, buildIncluded)).filter(hasOwnAccount)
  return bases.filter(base => !bases.some(outer => includesBase(outer, base)))
}

/** Checks whether a kustomization sets the namespace of a named account or workload. If the request gives none, any fits. */
const setsNamespaceOf = (base: Kustomization, { name, namespace = base.namespace }: Participant): boolean =>
  Boolean(name) && base.namespace !== '' && namespace === base.namespace

const includesBase = (outer: Target, base: Target): boolean => outer !== base && base.files.isSubsetOf(outer.files)

/**
 * Checks whether a target defines an account or workload, with a namespace. A binding's subject (`isBound`) and a Service
 * (`selector`) only refer to one.
 */
const definesInNamespace = (target: Target, participant: Participant): boolean =>
  findMatches(participant, target).some(({ namespace, isBound, selector }) => namespace && !isBound && !selector)

/** Lists the kustomizations of these builds that another kustomization includes, without components. */
function listBases(builds: readonly Target[], project: Project): Kustomization[] {
  return [...new Set(builds.flatMap(({ files }) => [...files].filter(isKustomization)))]
    .flatMap(path => project.kustomizationAt(resolvePath(path, '..')) ?? [])
    .filter(base => project.isIncluded(base.folder) && !base.isComponent)
}

const mentionsNamespace = prefilter((kustomization: Kustomization, namespace: string, { filesFor, fileAt }: Project) =>
  listInputPaths(filesFor(kustomization)).some(path => fileAt(path)?.text().includes(namespace)),
)

/**
 * If no target has or may have the query's service account, enables the disabled files that have it. After a pasted
 * error, a kustomization with an account of that name is moved to the account's namespace.
 */
export function withMissingAccount(query: Query, targets: readonly Target[], { nameOf }: Snapshot): readonly Target[] {
  if (isListOfHolders(query)) return targets.map(target => withUnprovidedAccounts(target, targets, nameOf))
  const account = query.participants.find(isOwnAccount)
  if (!account || targets.some(target => providesAccount(target, account))) return targets
  const enabledTargets = targets.map(target =>
    changeIfAccountAppears(target, account, () => enableAccount(target, account, nameOf)),
  )
  const isFound = enabledTargets.some((target, i) => target !== targets[i])
  const isPastedError = query.request && 'wasDenied' in query.request && query.request.wasDenied
  if (isFound || !isPastedError) return enabledTargets
  return targets.map(target => changeIfAccountAppears(target, account, () => moveToAccount(target, account)))
}

/** Every namespace has the account "default". */
const isOwnAccount = ({ type, name }: Participant): boolean => type === 'account' && name !== 'default'

const listOwnAccounts = (target: Target): Participant[] =>
  listDeclaredParticipants(target)
    .map(({ type, name, namespace }) => ({ type, name, namespace }))
    .filter(isOwnAccount)

export const isListOfHolders = ({ analyzer, request, participants }: Query): boolean =>
  analyzer === 'rbac' && !request && participants.length > 0 && participants.every(({ type }) => type === 'namespace')

/** A request for an account enables the disabled application that has it. So a list of holders must have that account too. */
function withUnprovidedAccounts(target: Target, targets: readonly Target[], nameOf: Snapshot['nameOf']): Target {
  if (isEnabled(target) || !isEntryPoint(target)) return target
  const account = listOwnAccounts(target).find(
    declared => hasParticipant(target, declared) && !targets.some(provider => providesAccount(provider, declared)),
  )
  return account ? enableAccount(target, account, nameOf) : target
}

/** An OLM bundle does not count, because it has the account in every namespace, and is not evaluated. */
const providesAccount = (target: Target, account: Participant): boolean =>
  isEnabled(target) &&
  !isOperatorBundle(target) &&
  (hasParticipant(target, account) || mayHaveParticipant(target, account))

/** Returns the changed target if the change gives it the account, and otherwise the target as it is. */
function changeIfAccountAppears(target: Target, account: Participant, change: () => Target): Target {
  if (isEnabled(target) && hasParticipant(target, account)) return target
  const changedTarget = change()
  return hasParticipant(changedTarget, account) ? changedTarget : target
}

/**
 * Returns the release with the disabled template that has a missing account or workload, such as vault-csi in the
 * release vault. That name would otherwise be taken for a release, and the answer would be about another component.
 */
export function* enableComponent(release: ChartTarget, missing: readonly Participant[]): Task<ChartTarget | undefined> {
  const components = missing.filter(({ name }) => name?.startsWith(`${release.release}-`))
  const kinds = components.flatMap(listDefiningKinds)
  const templates = release.silent.filter(template => kinds.length > 0 && canPrintKind(template, kinds))
  for (const template of templates) {
    const { target } = (yield* release.withTemplate(template)) ?? {}
    if (target && components.some(component => hasParticipant(target, component))) return target
  }
  return undefined
}

const listDefiningKinds = ({ type }: Participant): readonly string[] =>
  type === 'account' ? ['ServiceAccount'] : WORKLOAD_KINDS

/** Enables an unused application, or the optional parts that have the account. */
function enableAccount(target: Target, account: Participant, nameOf: Snapshot['nameOf']): Target {
  if (hasParticipant(target, account)) {
    const assumptions = [...target.assumptions, `${nameOf(target.path)} is applied`]
    return { ...target, isDisabled: false, assumptions }
  }
  // Resources that are commented out in a Flux or Argo CD cluster do not run there.
  const parts = isEntryPoint(target) ? [] : findPartsWithParticipant(target, account)
  if (parts.length === 0) return target
  return { ...target, isDisabled: false, openParts: [...(target.openParts ?? []), ...parts] }
}

/** Lists the paths of a target's disabled files and folders that have an account or workload. */
export function findPartsWithParticipant(target: Target, participant: Participant): string[] {
  const resourcesByPart = Map.groupBy(target.resources, ({ optional }) => optional)
  return [...resourcesByPart].flatMap(([part, resources]) => {
    if (part === undefined) return []
    return hasParticipant({ ...target, resources, embedded: [], openParts: [part] }, participant) ? part : []
  })
}

/**
 * Moves a kustomization to the account's namespace, if it defines an account with that name in exactly one namespace.
 * Returns other targets unchanged.
 */
function moveToAccount(target: Target, account: Participant): Target {
  if (target.source !== 'kustomization' || !account.namespace) return target
  const definitions = findMatchesInAnyNamespace(account, target).filter(({ isBound }) => !isBound)
  const [oldNamespace, ...otherNamespaces] = new Set(definitions.map(({ namespace }) => namespace))
  if (oldNamespace === undefined || otherNamespaces.length > 0) return target
  const newNamespace = account.namespace
  return {
    ...target,
    resources: target.resources.map(resource => moveResource(resource, oldNamespace, newNamespace)),
    assumptions: [...target.assumptions, `namespace ${newNamespace} in place of ${oldNamespace}`],
  }
}

function moveResource(resource: Resource, from: string, to: string): Resource {
  const { object } = resource
  const { root } = readObjectName(object).namespace === from ? inTargetNamespace(object, to) : object
  const moved = replaceSubjectAccounts(root, ({ namespace, name }) =>
    namespace === from ? { namespace: to, name } : undefined,
  )
  return withRoot(resource, moved)
}
