import {
  listAuditOperations,
  listOperationVariations,
  type Operation,
  type TypicalRequest,
} from '../../analyzers/audit-policy/analysis/coverage/operations.ts'
import { findDecidedOperations } from '../../analyzers/audit-policy/analysis/coverage/recorded.ts'
import { isTemplatedAuditRule, readAcceptedAuditPolicy } from '../../analyzers/audit-policy/evaluate/accepted.ts'
import {
  buildAuditOutcome,
  canDropRequests,
  compileAuditRules,
  outcomeOfAuditRule,
} from '../../analyzers/audit-policy/evaluate/evaluate.ts'
import type { AuditPolicy } from '../../analyzers/audit-policy/model/model.ts'
import { validateAuditPolicyFile } from '../../analyzers/audit-policy/validate/validate-file.ts'
import { toRecording } from '../../analyzers/shared/recordings.ts'
import type { Coverage, CoverageOptions, RecordedRequest } from '../../api/coverage.ts'
import type { AuditOutcome } from '../../api/explanation.ts'
import type { ApiRequest } from '../../api/request.ts'
import type { SourceText } from '../../api/text.ts'
import { type Minor, resolveVersionRange } from '../../kubernetes/version.ts'
import { hasEncryptedValues, type KubernetesObject } from '../../objects/object.ts'
import { listSourceDocuments } from '../../objects/source-documents.ts'
import { normalizeRequest } from '../../request/model/normalize.ts'
import { mainRequest, parseRequest } from '../../request/parse-request.ts'
import { supportedObjects } from '../../workspace/snapshot/supported-objects.ts'
import { formatTemplateValues } from './coverage-rows.ts'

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
  return computeCoverage(policiesIn(file), options)
}

/** The first audit policy in a file. */
export const findAuditPolicy = (file: SourceText): KubernetesObject | undefined => policiesIn(file)[0]

const policiesIn = (file: SourceText): KubernetesObject[] =>
  listSourceDocuments([file])
    .flatMap(({ uri, document }) => supportedObjects(uri, document))
    .flatMap(({ analyzer, object }) => (analyzer.id === 'audit-policy' ? [object] : []))

/**
 * Computes the levels at which an audit policy logs security-relevant operations, such as reading a Secret. Only the
 * first policy is evaluated. Returns undefined if there is none, or if kube-apiserver rejects it.
 */
export function computeCoverage(
  [object, ...otherPolicies]: readonly KubernetesObject[],
  { kubernetesVersion, operations: customOperations = {} }: CoverageOptions,
): Coverage | undefined {
  if (!object) return undefined
  const version = resolveVersionRange(kubernetesVersion, object).to
  const policy = readAcceptedAuditPolicy(object, version)
  if (!policy) return undefined
  const templatedRules = findTemplatedRules(object, version)
  const hasOtherPolicies = otherPolicies.length > 0
  const rows = evaluateCoverage(policy, version, customOperations)
  return {
    ...rows,
    dependsOn: [
      ...(templatedRules ? [formatTemplateValues(templatedRules)] : []),
      ...(hasOtherPolicies ? ['the further audit policies in the file'] : []),
      ...(rows.hasUnlistedExceptions ? ['the users and namespaces that were not tried'] : []),
    ],
    ...(templatedRules && { templatedRules }),
    ...(hasOtherPolicies && { hasOtherPolicies }),
    targets: [],
  }
}

/**
 * Evaluates an audit policy for the typical requests of each operation. Requests by other users or in other namespaces
 * are exceptions if they get another level, or if another rule drops them.
 */
function evaluateCoverage(
  policy: AuditPolicy,
  version: Minor,
  customOperations: CustomOperations,
): Pick<Coverage, 'operations' | 'exceptions' | 'hasUnlistedExceptions'> {
  const evaluate = compileAuditRules(policy, version)
  const toRow = (
    { id, title, group }: Pick<Operation, 'id' | 'title' | 'group'>,
    { text, request }: Pick<TypicalRequest, 'text' | 'request'>,
    ruleOutcome = evaluate(request),
  ): RecordedRequest => {
    const outcome = buildAuditOutcome(ruleOutcome, request)
    return { id, title, group, request: text, ...toRecording(outcome), contains: contentOf(outcome) }
  }
  const typicalRows = listAuditOperations().flatMap(operation =>
    operation.requests.map(request => toRow(operation, request)),
  )
  const rowsWithOtherLevel = listAuditOperations()
    .flatMap(operation => listOperationVariations(operation).map(request => toRow(operation, request)))
    .filter(({ id, level }) => !typicalRows.some(request => request.id === id && request.level === level))
  const keyOf = ({ id, rule, contains }: RecordedRequest) => `${id} ${rule} ${contains === 'nothing'}`
  const listedKeys = new Set([...typicalRows, ...rowsWithOtherLevel].map(keyOf))
  const droppingRules = policy.rules.filter(rule => canDropRequests(outcomeOfAuditRule(policy, rule)))
  const { byRule, isComplete } = findDecidedOperations(policy, droppingRules, 'all', version)
  const droppedRows = byRule
    .flatMap(({ operations }) =>
      operations.map(({ operation, request, outcome }) => toRow(operation, request, outcome)),
    )
    .filter(row => row.contains === 'nothing' && !listedKeys.has(keyOf(row)))
  const customRows = requestsOf(customOperations).map(({ title, text, request }) =>
    toRow({ id: title, title, group: CUSTOM_GROUP_TITLE }, { text, request: normalizeRequest(request) }),
  )
  return {
    operations: [...typicalRows, ...customRows],
    exceptions: [...rowsWithOtherLevel, ...droppedRows],
    ...(!isComplete && { hasUnlistedExceptions: true }),
  }
}

type CustomOperations = NonNullable<CoverageOptions['operations']>

const requestsOf = (customOperations: CustomOperations) =>
  Object.entries(customOperations).flatMap(([title, requests]) =>
    requests.flatMap(text => {
      const request = mainRequest(parseRequest(text))
      return request ? [{ title, text, request }] : []
    }),
  )

/** The heading for operations from the configuration. */
const CUSTOM_GROUP_TITLE = 'Your operations'

function contentOf({ events }: AuditOutcome): RecordedRequest['contains'] {
  const last = events?.at(-1)
  if (!last) return 'nothing'
  if (last.requestObject) return last.responseObject ? 'both bodies' : 'the request body'
  return last.responseObject ? 'the response body' : 'metadata'
}

export interface AcceptedPolicy {
  policy: AuditPolicy
  version: Minor
  /** The requests of the user's custom operations. */
  ownRequests?: readonly ApiRequest[]
}

/** Decodes an audit policy. Returns undefined if kube-apiserver rejects it in the configured version. */
export function acceptAuditPolicy(
  object: KubernetesObject | undefined,
  { kubernetesVersion, operations = {} }: CoverageOptions = {},
): AcceptedPolicy | undefined {
  const version = resolveVersionRange(kubernetesVersion, object).to
  const policy = object && readAcceptedAuditPolicy(object, version)
  return policy && { policy, version, ownRequests: requestsOf(operations).map(({ request }) => request) }
}

/** The indexes of the rules that a template fills in; undefined if no part of the policy depends on a template. */
function findTemplatedRules(object: KubernetesObject, version: Minor): number[] | undefined {
  if (!object.document.template && !hasEncryptedValues(object)) return undefined
  const { policy } = validateAuditPolicyFile(object, version)
  const indexes = policy.rules.filter(isTemplatedAuditRule).map(({ index }) => index)
  return indexes.length > 0 || policy.incomplete ? indexes : undefined
}
