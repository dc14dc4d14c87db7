import type { ApiServerVerdict } from '../../../api/problem.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { deref, fieldsOf } from '../../../yaml/fields.ts'
import { atEntry, atKey, atValue, type Path } from '../../../yaml/path.ts'
import type { MappingNode } from '../../../yaml/tree.ts'
import type { Finding } from '../../contract/finding.ts'

const API_VERSION = 'audit.k8s.io/v1'

/** Other kinds in the audit scheme: they decode, but are not a Policy (k8s.io/apiserver/pkg/audit/scheme.go). */
const OTHER_KINDS = ['Event', 'EventList', 'PolicyList', 'DeleteOptions']

/** The problem with apiVersion or kind; undefined if they are valid or optional here. */
export type HeaderFault =
  | { fault: 'apiVersion-missing' }
  /** v1beta1, a wrong group or several slashes: decoding fails. `internal` is decoded and rejected afterwards. */
  | { fault: 'apiVersion-unknown'; apiVersion: string; internal: boolean }
  | { fault: 'kind-unknown'; kind: string }

interface TypeHeader {
  apiVersion: string | undefined
  kind: string | undefined
}

/** null, "" and values that are not strings count as missing (the wrong type is reported separately). */
export function readTypeHeader(root: MappingNode): TypeHeader {
  const fields = fieldsOf(root)
  const read = (key: string) => {
    const node = deref(fields.get(key)?.value)
    return node?.type === 'scalar' && typeof node.value === 'string' && node.value !== '' ? node.value : undefined
  }
  return { apiVersion: read('apiVersion'), kind: read('kind') }
}

/** The first problem of the header, in the order in which kube-apiserver checks it. */
export function findAuditHeaderFault({ apiVersion, kind }: TypeHeader, version: Minor): HeaderFault | undefined {
  const internal = apiVersion === 'audit.k8s.io/' || apiVersion === 'audit.k8s.io/__internal'
  const isServed = apiVersion === API_VERSION || (version < V1_ONLY && isBeta(apiVersion))
  if (apiVersion !== undefined && !isServed && !internal) {
    return { fault: 'apiVersion-unknown', apiVersion, internal }
  }
  if (kind !== undefined && kind !== 'Policy') return { fault: 'kind-unknown', kind }
  if (apiVersion === undefined) return { fault: 'apiVersion-missing' }
  return internal ? { fault: 'apiVersion-unknown', apiVersion, internal } : undefined
}

/** Builds the finding for a wrong apiVersion or kind. `path` is the policy's path in its document. */
export function auditHeaderFinding(fault: HeaderFault, path: Path, kindGiven: boolean): Finding {
  switch (fault.fault) {
    case 'apiVersion-missing':
      return {
        rule: 'apiserver/missing-type-meta',
        severity: 'error',
        message: `kube-apiserver does not start with this policy: apiVersion is missing. Add apiVersion: ${API_VERSION}.`,
        at: atEntry(path),
        apiServer: verdict('MissingTypeMeta', 'apiVersion', 'version', INTERNAL),
        fixes: [insertHeader(path, kindGiven)],
      }
    case 'apiVersion-unknown':
      return {
        rule: 'apiserver/no-kind-match',
        severity: 'error',
        message: versionMessage(fault.apiVersion),
        ...(isBeta(fault.apiVersion) && { tags: ['deprecated'] }),
        at: atValue([...path, 'apiVersion']),
        apiServer: verdict(
          'NoKindMatch',
          'apiVersion',
          fault.internal ? 'version' : 'decode',
          fault.internal ? INTERNAL : undefined,
        ),
        fixes: [set([...path, 'apiVersion'], API_VERSION)],
      }
    case 'kind-unknown':
      return {
        rule: 'apiserver/no-kind-match',
        severity: 'error',
        message: `kube-apiserver does not start with this policy: its kind is "${fault.kind}". Use kind: Policy.`,
        at: atValue([...path, 'kind']),
        apiServer: verdict('NoKindMatch', 'kind', 'decode', kindMessage(fault.kind)),
        fixes: [set([...path, 'kind'], 'Policy')],
      }
  }
}

/** A policy without rules: the last check of kube-apiserver. */
export const emptyPolicyFinding = (path: Path, rulesGiven: boolean): Finding => ({
  rule: 'apiserver/required',
  severity: 'error',
  message:
    'kube-apiserver does not start with this policy: it has no rules. To log every request, add a rule with level: Metadata.',
  at: rulesGiven ? atKey([...path, 'rules']) : atEntry(path),
  apiServer: verdict('Required', 'rules', 'empty', 'loaded illegal policy with 0 rules'),
  fixes: [
    {
      title: 'Add a rule that logs every request at level Metadata',
      changes: [
        rulesGiven
          ? { op: 'set', path: [...path, 'rules'], value: [{ level: 'Metadata' }] }
          : { op: 'insert', path, key: 'rules', value: [{ level: 'Metadata' }] },
      ],
    },
  ],
})

const INTERNAL = 'unknown group version field audit.k8s.io/__internal, Kind=Policy in policy'

function versionMessage(apiVersion: string): string {
  if (isBeta(apiVersion)) return `kube-apiserver 1.24 and later does not start with ${apiVersion}. Use ${API_VERSION}.`
  return `kube-apiserver does not start with this policy: apiVersion "${apiVersion}" is unknown. Use ${API_VERSION}.`
}

/** In this version and later, kube-apiserver only reads v1. */
const V1_ONLY: Minor = 24

const isBeta = (apiVersion: string | undefined): boolean =>
  apiVersion === 'audit.k8s.io/v1beta1' || apiVersion === 'audit.k8s.io/v1alpha1'

const kindMessage = (kind: string): string =>
  OTHER_KINDS.includes(kind)
    ? `converting (v1.${kind}) to (audit.Policy): unknown conversion`
    : `no kind "${kind}" is registered for version "${API_VERSION}"`

const verdict = (
  type: ApiServerVerdict['type'],
  path: string,
  stage: ApiServerVerdict['stage'],
  message: string | undefined,
): ApiServerVerdict => ({ type, path, stage, fatal: true, ...(message !== undefined && { message }) })

const set = (path: Path, value: string): FixPlan => ({
  title: `Change to ${value}`,
  preferred: true,
  changes: [{ op: 'set', path, value }],
})

/** kube-apiserver assumes the kind Policy and loads the file. */
export const missingKindFinding = (path: Path): Finding => ({
  rule: 'apiserver/missing-type-meta',
  severity: 'information',
  message: 'kube-apiserver reads this as a Policy, but other tools do not recognize it without "kind: Policy".',
  at: atValue([...path, 'apiVersion']),
  fixes: [
    {
      title: 'Add kind: Policy',
      preferred: true,
      changes: [{ op: 'insert', path, key: 'kind', value: 'Policy', before: 'rules' }],
    },
  ],
})

/** Inserted at the top, where people expect it. */
const insertHeader = (path: Path, kindGiven: boolean): FixPlan => ({
  title: `Add apiVersion: ${API_VERSION}${kindGiven ? '' : ' and kind: Policy'}`,
  preferred: true,
  changes: [
    { op: 'insert', path, key: 'apiVersion', value: API_VERSION, before: '' },
    ...(kindGiven ? [] : [{ op: 'insert' as const, path, key: 'kind', value: 'Policy', before: '' }]),
  ],
})
