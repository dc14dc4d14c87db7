import {
  type Operation,
  operations,
  type TypicalRequest,
  variationsOf,
} from '../../analyzers/audit-policy/coverage/operations.ts'
import { droppedInScopes } from '../../analyzers/audit-policy/coverage/recorded.ts'
import { compileRules, outcomeFor } from '../../analyzers/audit-policy/evaluate/evaluate.ts'
import { acceptedPolicy, isOpen } from '../../analyzers/audit-policy/loading/accepted.ts'
import { validateFile } from '../../analyzers/audit-policy/loading/validate-file.ts'
import type { AuditPolicy } from '../../analyzers/audit-policy/model.ts'
import { recordingOf } from '../../analyzers/recordings.ts'
import type { Coverage, CoverageOptions, RecordedRequest } from '../../api/coverage.ts'
import type { AuditOutcome } from '../../api/explanation.ts'
import type { ApiRequest } from '../../api/request.ts'
import type { SourceText } from '../../api/text.ts'
import { numbersOf } from '../../base/wording.ts'
import type { Minor } from '../../kubernetes/version.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { sourceDocuments } from '../../objects/source-documents.ts'
import { normalizeRequest } from '../../request/normalize.ts'
import { mainRequest, parseRequest } from '../../request/parse-request.ts'
import { versionsOf } from '../../workspace/options.ts'
import { supportedObjects } from '../../workspace/supported-objects.ts'
import { GAPS } from './coverage-rows.ts'

/**
 * Lists the level at which the first audit policy in a file logs each operation that matters for security.
 *
 * Rule numbers are 0-based, and -1 means that no rule matches. Returns undefined if the file has no audit policy that
 * kube-apiserver accepts; `check` shows why. Never throws, and ignores lines in `operations` that are not requests.
 *
 * @example
 * const text = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{ level: Metadata }]'
 * const found = coverage({ uri: 'policy.yaml', text })
 * found?.operations.find(({ id }) => id === 'read-secret') // { level: 'Metadata', rule: 0, contains: 'metadata', … }
 * found?.dependsOn // []
 */
export function coverage(file: SourceText, options: CoverageOptions = {}): Coverage | undefined {
  return coverageOf(policiesIn(file), options)
}

/** The first audit policy in a file. */
export const policyIn = (file: SourceText): KubernetesObject | undefined => policiesIn(file)[0]

const policiesIn = (file: SourceText): KubernetesObject[] =>
  sourceDocuments([file])
    .flatMap(({ uri, document }) => supportedObjects(uri, document))
    .flatMap(({ analyzer, object }) => (analyzer.id === 'audit-policy' ? [object] : []))

/** The same for the policies of a file that is already parsed. */
export function coverageOf(
  [object, ...others]: readonly KubernetesObject[],
  { kubernetesVersion, operations: customOperations = {} }: CoverageOptions,
): Coverage | undefined {
  if (!object) return undefined
  const version = versionsOf(kubernetesVersion, object).to
  const policy = acceptedPolicy(object, version)
  if (!policy) return undefined
  const dependsOn = [...templateGap(object, version), ...(others.length > 0 ? [GAPS.otherPolicies] : [])]
  return { ...recordedBy(policy, version, customOperations), dependsOn, deployments: [] }
}

function recordedBy(
  policy: AuditPolicy,
  version: Minor,
  customOperations: OwnOperations,
): Pick<Coverage, 'operations' | 'exceptions'> {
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
    .filter(({ id, level }) => !typical.some(request => request.id === id && request.level === level))
  const shown = new Set([...typical, ...varied].map(({ id, rule }) => `${id} ${rule}`))
  const named = droppedInScopes(policy, version)
    .flatMap(({ dropped }) => dropped.map(({ operation, request }) => record(operation, request)))
    .filter(({ id, rule }) => !shown.has(`${id} ${rule}`))
  const further = requestsOf(customOperations).map(({ title, text, request }) =>
    record({ id: title, title, group: OWN }, { text, request: normalizeRequest(request) }),
  )
  return { operations: [...typical, ...further], exceptions: [...varied, ...named] }
}

type OwnOperations = NonNullable<CoverageOptions['operations']>

const requestsOf = (customOperations: OwnOperations) =>
  Object.entries(customOperations).flatMap(([title, requests]) =>
    requests.flatMap(text => {
      const request = mainRequest(parseRequest(text))
      return request ? [{ title, text, request }] : []
    }),
  )

/** The heading for operations from the configuration. */
const OWN = 'Your operations'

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
  { kubernetesVersion, operations = {} }: CoverageOptions = {},
): AcceptedPolicy | undefined {
  const version = versionsOf(kubernetesVersion, object).to
  const policy = object && acceptedPolicy(object, version)
  return policy && { policy, version, ownRequests: requestsOf(operations).map(({ request }) => request) }
}

function templateGap(object: KubernetesObject, version: Minor): string[] {
  const { policy } = validateFile(object, version)
  const open = policy.rules.filter(isOpen).map(({ index }) => index)
  if (!object.document.template) return []
  if (open.length > 0) return [`${GAPS.template} in ${open.length === 1 ? 'rule' : 'rules'} ${numbersOf(open)}`]
  return policy.incomplete ? [GAPS.template] : []
}
