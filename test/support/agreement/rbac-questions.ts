/** Chooses requests and subjects from the built bindings. It uses no list of holders, so that it also tests a list that is wrongly empty. */
import {
  type AnyBinding,
  type AnyRole,
  isBindingModel,
  isRoleModel,
} from '../../../server/src/analyzers/rbac/model/model.ts'
import { RBAC_KINDS } from '../../../server/src/analyzers/rbac/model/names.ts'
import { readRbac } from '../../../server/src/analyzers/rbac/model/read.ts'
import { distinctBy } from '../../../server/src/base/distinct-by.ts'
import { runSync } from '../../../server/src/base/task.ts'
import { loadAllTargets } from '../../../server/src/features/query/targets.ts'
import { appliedObjects } from '../../../server/src/workspace/targets/target.ts'
import type { OpenFolder } from './open-folder.ts'

export interface Subject {
  readonly kind: string
  readonly name: string
  /** It is "" for a user or a group. */
  readonly namespace: string
}

export interface Question {
  /** A request without a namespace and a user: "get secrets". */
  readonly request: string
  /** The namespace for `-n`. A path to cluster-admin has none. */
  readonly namespace?: string
  readonly subjects: readonly Subject[]
}

export const ADMIN_REQUEST = 'become cluster-admin'

/** For a role that is not in the files. The default roles "edit", "admin" and "cluster-admin" grant it. */
const USUAL_REQUEST = 'get secrets'

/** A name without a placeholder, which needs no quotes in a request. */
export const isPlainName = (name: string): boolean => /^[a-z\d][\w:@.-]*$/.test(name)

/** Returns the question about cluster-admin, and up to `count` questions each for ClusterRoleBindings and RoleBindings. */
export function chooseQuestions({ snapshot, options }: OpenFolder, count: number): Question[] {
  const granted = runSync(loadAllTargets(snapshot, options)).flatMap(target => {
    const objects = appliedObjects(target).filter(object => RBAC_KINDS.some(kind => kind === object.kind))
    const models = objects.map(object => readRbac(object))
    return models
      .filter(isBindingModel)
      .map(binding => ({ kind: binding.kind, ...askAboutBinding(binding, models.filter(isRoleModel)) }))
  })
  const chosen = [...Map.groupBy(granted, ({ kind }) => kind).values()].flatMap(questions =>
    mergeQuestions(questions).slice(0, count),
  )
  return [...mergeQuestions(chosen), { request: ADMIN_REQUEST, subjects: granted.flatMap(({ subjects }) => subjects) }]
}

function askAboutBinding({ metadata, roleRef, subjects }: AnyBinding, roles: readonly AnyRole[]): Question {
  const role = roles.find(({ kind, metadata }) => kind === roleRef.kind && metadata.name === roleRef.name)
  const namespaces = [metadata.namespace, ...subjects.map(({ namespace }) => namespace)]
  return {
    request: (role && listGrantedRequests(role.rules)[0]) ?? USUAL_REQUEST,
    namespace: namespaces.find(namespace => namespace && isPlainName(namespace)) ?? 'default',
    subjects: subjects.map(({ kind, name, namespace }) => ({
      kind,
      name,
      namespace: kind === 'ServiceAccount' ? namespace || metadata.namespace || 'default' : '',
    })),
  }
}

type Rule = Readonly<Record<'verbs' | 'apiGroups' | 'resources' | 'resourceNames', readonly string[]>>

export function listGrantedRequests(rules: readonly Rule[]): string[] {
  const requests = rules.flatMap(({ verbs: [verb], apiGroups: [group], resources: [resource], resourceNames }) => {
    if (verb === undefined || group === undefined || resource === undefined || resourceNames.length > 0) return []
    if (resource === '*') return USUAL_REQUEST
    return `${verb === '*' ? 'get' : verb} ${resource}${group === '' || group === '*' ? '' : `.${group}`}`
  })
  return requests.filter(request => /^(get|list|watch|create|update|patch|delete) [a-z\d.-]+$/.test(request))
}

/** Joins the subjects of the questions with the same request and namespace. */
function mergeQuestions(questions: readonly Question[]): Question[] {
  const keyOf = ({ request, namespace }: Question) => `${request} ${namespace}`
  const groups = Map.groupBy(questions, keyOf)
  return distinctBy(questions, keyOf).map(question => ({
    ...question,
    subjects: (groups.get(keyOf(question)) ?? []).flatMap(({ subjects }) => subjects),
  }))
}

/** For each list, this many subjects are taken from the bindings, and as many from its rows. */
const SUBJECTS_PER_SOURCE = 4

export function sampleSubjects<S extends Subject>(subjects: readonly S[]): S[] {
  const canBeAsked = ({ kind, name, namespace }: Subject) =>
    isPlainName(name) && (kind === 'ServiceAccount' ? isPlainName(namespace) : kind === 'Group' || isUser(kind, name))
  return distinctBy(subjects.filter(canBeAsked), formatUser).slice(0, SUBJECTS_PER_SOURCE)
}

/** `--as nobody` asks about a failed authentication. */
const isUser = (kind: string, name: string): boolean => kind === 'User' && name !== 'nobody'

export function formatUser({ kind, name, namespace }: Subject): string {
  if (kind === 'Group') return `--as someone --as-group ${name}`
  return kind === 'User' ? `--as ${name}` : `--as system:serviceaccount:${namespace}:${name}`
}

/** `scope` is a namespace, "" for `-A`, or undefined for a path to cluster-admin. */
export const formatRequest = (request: string, scope: string | undefined, subject: Subject): string =>
  [request, scope === undefined ? [] : scope ? `-n ${scope}` : '-A', formatUser(subject)].flat().join(' ')
