/** Reads what the authorizers of kube-apiserver note in an audit event. */

import { type JsonObject, readObjectField, readTextField } from '../model/value.ts'

export const DECISION_ANNOTATION = 'authorization.k8s.io/decision'
export const REASON_ANNOTATION = 'authorization.k8s.io/reason'

export const readAuthorizerReason = (event: JsonObject): string =>
  readTextField(readObjectField(event, 'annotations'), REASON_ANNOTATION)

/** Such as a cloud's IAM. An empty reason proves nothing, because a log can lack the annotation. */
export const isOfOtherAuthorizer = (reason: string): boolean => reason !== '' && !reason.startsWith('RBAC:')

export interface AllowingBinding {
  /** The namespace is "" for a ClusterRoleBinding. */
  binding: { kind: string; name: string; namespace: string }
  role: { kind: string; name: string }
  /** Set if the binding applied to the user because of this group. */
  group: string | undefined
}

/** The format of `String()` of the describers in pkg/registry/rbac/validation/rule.go. */
const ALLOWED_BY =
  /^RBAC: allowed by ((?:Cluster)?RoleBinding) "([^"/]*)(?:\/([^"]*))?" of (ClusterRole|Role) "([^"]*)"(?: to Group "([^"\\]*)")?/

export function parseRbacReason(reason: string): AllowingBinding | undefined {
  const [, kind, name = '', namespace = '', roleKind = '', roleName = '', group] = ALLOWED_BY.exec(reason) ?? []
  if (kind === undefined) return undefined
  return { binding: { kind, name, namespace }, role: { kind: roleKind, name: roleName }, group }
}
