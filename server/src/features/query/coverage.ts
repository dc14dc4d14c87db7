import { changeDetail, outcomeChanges } from '../../analyzers/audit-policy/compare/changes.ts'
import {
  type Operation,
  operations,
  type TypicalRequest,
  variationsOf,
} from '../../analyzers/audit-policy/coverage/operations.ts'
import { droppedInScopes } from '../../analyzers/audit-policy/coverage/recorded.ts'
import { load } from '../../analyzers/audit-policy/loading/load.ts'
import { validateFile } from '../../analyzers/audit-policy/loading/validate-file.ts'
import { isUncertain } from '../../analyzers/audit-policy/match/answer.ts'
import { compileRules, outcomeFor } from '../../analyzers/audit-policy/match/evaluate.ts'
import type { AuditPolicy, AuditRule } from '../../analyzers/audit-policy/model.ts'
import type { Coverage, RecordedRequest, Recording } from '../../api/coverage.ts'
import type { AuditOutcome } from '../../api/explanation.ts'
import type { ApiRequest } from '../../api/request.ts'
import type { SourceText } from '../../api/text.ts'
import type { Minor } from '../../kubernetes/version.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { sourceDocuments } from '../../objects/source-documents.ts'
import { normalizeRequest } from '../../request/normalize.ts'
import { mainRequest, parseRequest } from '../../request/parse-request.ts'
import { versionsOf } from '../../workspace/options.ts'
import { supportedObjects } from '../../workspace/supported-objects.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'

export interface CoverageOptions {
  kubernetesVersion?: string | undefined
  /** An earlier version of the file, to find what is recorded differently. */
  baseline?: SourceText | undefined
  /** Further requests to list, by title. */
  operations?: OwnOperations | undefined
}

type OwnOperations = Readonly<Record<string, readonly string[]>>

/** What the first audit policy in a file records; undefined if there is none that kube-apiserver accepts. */
export function coverage(file: SourceText, { baseline, ...options }: CoverageOptions = {}): Coverage | undefined {
  return coverageOf(policiesIn(file), options, baseline && policiesIn(baseline))
}

/** The first audit policy in a file. */
export const policyIn = (file: SourceText): KubernetesObject | undefined => policiesIn(file)[0]

export const policiesIn = (file: SourceText): KubernetesObject[] =>
  sourceDocuments([file])
    .flatMap(({ uri, document }) => supportedObjects(uri, document))
    .flatMap(({ analyzer, object }) => (analyzer.id === 'audit-policy' ? [object] : []))

/** The same for the policies of a file that is already parsed, and for those that it had. */
export function coverageOf(
  [object, ...others]: readonly KubernetesObject[],
  { kubernetesVersion, operations: own = {} }: Omit<CoverageOptions, 'baseline'>,
  [old, ...oldOthers]: readonly KubernetesObject[] = [],
): Coverage | undefined {
  if (!object) return undefined
  const version = versionsOf(kubernetesVersion, object).to
  const policy = acceptedPolicy(object, version)
  if (!policy) return undefined
  const evaluate = compileRules(policy, version)
  const record = (
    { id, title, group }: Pick<Operation, 'id' | 'title' | 'group'>,
    { text, request }: Pick<TypicalRequest, 'text' | 'request'>,
  ): RecordedRequest => {
    const outcome = outcomeFor(evaluate(request), request)
    return { id, title, group, request: text, ...recordingOf(outcome), contains: contentOf(outcome) }
  }
  const typical = operations().flatMap(operation => operation.requests.map(request => record(operation, request)))
  const varied = operations()
    .flatMap(operation => variationsOf(operation).map(request => record(operation, request)))
    .filter(({ id, level }) => !typical.some(one => one.id === id && one.level === level))
  const shown = new Set([...typical, ...varied].map(({ id, rule }) => `${id} ${rule}`))
  const named = droppedInScopes(policy, version)
    .flatMap(({ dropped }) => dropped.map(({ operation, request }) => record(operation, request)))
    .filter(({ id, rule }) => !shown.has(`${id} ${rule}`))
  const further = requestsOf(own).map(({ title, text, request }) =>
    record({ id: title, title, group: OWN }, { text, request: normalizeRequest(request) }),
  )
  const template = templateIn(object, version)
  const found: Coverage = {
    operations: [...typical, ...further],
    exceptions: [...varied, ...named],
    ...(template && { template }),
    ...(others.length > 0 && { hasOtherPolicies: true }),
  }
  const before = old && acceptedPolicy(old, version)
  if (!before) return found
  const changes = outcomeChanges(before, policy, version)?.map(change => {
    const { request, before, after } = change
    const detail = changeDetail(change)
    return { request, before: recordingOf(before), after: recordingOf(after), ...(detail && { detail }) }
  })
  if (!changes) return { ...found, undecided: true }
  const hasTemplate = [object, old].some(({ document }) => document.template)
  const isPart = textOf(others) !== textOf(oldOthers) || (hasTemplate && textOf([object]) !== textOf([old]))
  return { ...found, changes, ...(isPart && { isPartlyCompared: true }) }
}

const textOf = (objects: readonly KubernetesObject[]): string =>
  [...new Set(objects.map(({ document }) => document.text)), objects.length].join('\n')

const requestsOf = (own: OwnOperations) =>
  Object.entries(own).flatMap(([title, requests]) =>
    requests.flatMap(text => {
      const request = mainRequest(parseRequest(text))
      return request ? [{ title, text, request }] : []
    }),
  )

/** The heading for operations from the configuration. */
const OWN = 'Your operations'

const recordingOf = ({ level, ruleIndex }: AuditOutcome): Recording => ({ level, rule: ruleIndex })

function contentOf({ events }: AuditOutcome): RecordedRequest['contains'] {
  const last = events?.at(-1)
  if (!last) return 'nothing'
  if (last.requestObject) return last.responseObject ? 'both bodies' : 'the request body'
  return last.responseObject ? 'the response body' : 'metadata'
}

export interface AcceptedPolicy {
  policy: AuditPolicy
  version: Minor
  /** The requests of further operations. */
  ownRequests?: readonly ApiRequest[]
}

/** An audit policy, unless kube-apiserver of this version rejects it. */
export function acceptedPolicyOf(
  object: KubernetesObject | undefined,
  { kubernetesVersion, operations = {} }: Omit<CoverageOptions, 'baseline'> = {},
): AcceptedPolicy | undefined {
  const version = versionsOf(kubernetesVersion, object).to
  const policy = object && acceptedPolicy(object, version)
  return policy && { policy, version, ownRequests: requestsOf(operations).map(({ request }) => request) }
}

/** Without rules that depend on template values, which could match anything. */
function acceptedPolicy(object: KubernetesObject, version: Minor): AuditPolicy | undefined {
  if (!load(object.document, object, version).ok) return undefined
  const { policy } = validateFile(object, version)
  return { ...policy, rules: policy.rules.filter(rule => !isOpen(rule)) }
}

const isOpen = (rule: AuditRule): boolean => isUncertain(rule) || hasPlaceholder(rule.level)

function templateIn(object: KubernetesObject, version: Minor): Coverage['template'] {
  const { policy } = validateFile(object, version)
  const leftOut = policy.rules.filter(isOpen).map(({ index }) => index)
  return object.document.template && (policy.incomplete || leftOut.length > 0) ? { leftOut } : undefined
}
