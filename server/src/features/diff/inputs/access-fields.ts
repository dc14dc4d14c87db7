/**
 * Lists the fields of an object that speak of access, and that no analyzer reads. For roles, bindings, policies and workloads,
 * these are known. For other kinds, words decide, so that an image or a schedule does not count.
 */

import { ROLES_AND_BINDINGS } from '../../../analyzers/rbac/reads.ts'
import { CLOUD_GRANT } from '../../../base/cloud-grants.ts'
import { maskImages } from '../../../base/mask-images.ts'
import { isMeshPolicy, NETWORK_POLICY_KINDS } from '../../../cluster/network-policy-kinds.ts'
import { findPodPath, groupOfApiVersion } from '../../../cluster/pod-places.ts'
import { ENFORCED_LEVEL, forbidsPrivilegedPods } from '../../../kubernetes/pod-security.ts'
import { isBuiltInGroup } from '../../../kubernetes/resources.ts'
import { INSTALLER_ANNOTATION } from '../../../objects/installer-annotations.ts'
import { type KubernetesObject, readWrittenText } from '../../../objects/object.ts'
import { findKnownFields } from '../../../workspace/installed/known-fields.ts'
import { getClusterPart } from '../../../workspace/snapshot/cluster.ts'
import { hasPassiveKind } from '../../../workspace/targets/generated-objects.ts'
import type { Path } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { nodeToValue } from '../../../yaml/value.ts'

export interface Field {
  path: Path
  /** The keys of the path, without list indexes: "spec.subjects.name". */
  name: string
  text: string
  isUnresolved: boolean
}

export interface AccessField extends Field {
  /** The field also counts if its whole object is added or removed. */
  countsIf: readonly ('added' | 'removed')[]
}

const ACCESS_KIND =
  /rbac|(?:Cluster|Global)Role|RoleBinding|RoleTemplate|CIDRGroup|NetworkSet|GeneratingPolicy|AuthorizationPolicy|IdentityMapping|AccessEntry|^HelmChart(?:Config)?$/i
export const ACCESS_KEY = /rbac|rolebinding|clusterrole|roleref|serviceaccount(?:name)?$|networkpolic|impersonat/i
export const ACCESS_TEXT =
  /\broleRef\b|\brbac\.authorization\.k8s\.io\/v|\bkind"?: *"?\w*NetworkPolicy\b|\bsystem:masters\b/

/** The keys of aws-auth, and the flags with which kube-apiserver skips RBAC or admits anonymous users. */
export const AUTHORIZATION_SETTING =
  /\bmap(?:Roles|Users|Accounts)\b|\b(?:authorization-(?:mode|config)|anonymous-auth)\b/

/** The analyzer of kube-apiserver reads a list of arguments, but not a shell's command line. */
const AUDIT_FLAG_IN_COMMAND =
  /\bkube-apiserver\s(?:.|(?<=\\)\n){0,5000}?--audit-(?:policy-file|log-path|webhook-config-file)\b/

const SUBJECT_KINDS = ['User', 'Group', 'ServiceAccount']

/** An aggregationRule in another repository can select any other label of a ClusterRole. The analyzer reports "aggregate". */
const DESCRIPTIVE_LABEL =
  /app\.kubernetes\.io\/|toolkit\.fluxcd\.io\/|\.(?:app|heritage|release)$|(?:chart|version|revision|commit|hash)$|aggregate/i

/** The fields by which policies and bindings identify a workload. */
const IDENTITY_FIELD = /\.serviceAccount(?:Name)?$|\.metadata\.labels\./

const OTHER_FIELD = /^(?:apiVersion|kind|metadata|status|sops)\b|(?:\bimage|Image)(?:\.\w+)?$|\b(?:tag|digest)$/

export const isCustomResource = ({ apiVersion = '' }: KubernetesObject): boolean =>
  !isBuiltInGroup(groupOfApiVersion(apiVersion))

export function listAccessFields(object: KubernetesObject): AccessField[] {
  const { kind = '' } = object
  if (kind === 'CustomResourceDefinition' || object.document.problems.length > 0) return []
  const [access] = getClusterPart(object).cloudAccess
  if ((access && kind !== 'ConfigMap') || isMeshPolicy(object)) return []
  if (object.apiVersion?.startsWith('eksctl.io/'))
    return listFields(object).flatMap(field => (EKSCTL_GRANT.test(field.name) ? { ...field, countsIf: ['added'] } : []))
  const fields = listFields(object).filter(
    ({ name }) => !access || access.isIncomplete || !/^data\.map(?:Roles|Users)\b/.test(name),
  )
  if ([...ROLES_AND_BINDINGS, ...NETWORK_POLICY_KINDS].includes(kind) || findKnownFields(object))
    return fields.filter(field => isActiveMetadata(field, kind)).map(field => ({ ...field, countsIf: [] }))
  const isWorkload = findPodPath(object) !== undefined
  const isCustom = !isWorkload && !hasPassiveKind(object) && isCustomResource(object)
  // A rule that validates roles names their API too.
  const onlySettingsCount = !isWorkload && hasPassiveKind(object)
  const subjects = new Set(fields.filter(isKindOfSubject).map(identifyParent))
  return fields.flatMap((field): AccessField | AccessField[] => {
    if (isWorkload && isUnresolvedIdentity(field, kind)) return { ...field, countsIf: [] }
    // A privileged pod is a possible path to cluster-admin.
    if (kind === 'Namespace' && field.path.at(-1) === ENFORCED_LEVEL && forbidsPrivilegedPods(field.text))
      return { ...field, text: '', countsIf: [] }
    if (OTHER_FIELD.test(field.name)) return []
    if (isCustom && ACCESS_KIND.test(kind))
      return { ...field, text: maskImages(field.text), countsIf: ['added', 'removed'] }
    if (isCustom && (ACCESS_KEY.test(field.name) || subjects.has(identifyParent(field))))
      return { ...field, countsIf: ['added'] }
    return listAccessTexts(field, onlySettingsCount).map(text => ({
      ...field,
      text,
      countsIf: isWorkload ? [] : ['added', 'removed'],
    }))
  })
}

const isKindOfSubject = ({ name, text }: Field): boolean => name.endsWith('.kind') && SUBJECT_KINDS.includes(text)

const identifyParent = ({ path }: Field): string => JSON.stringify(path.slice(0, -1))

/** encrypted-changes.ts reports an encrypted one. */
const isUnresolvedIdentity = ({ name, text, isUnresolved }: Field, kind: string): boolean =>
  isUnresolved && IDENTITY_FIELD.test(kind === 'Pod' ? `.${name}` : name) && !text.startsWith('ENC[')

function isActiveMetadata({ name, text }: Field, kind: string): boolean {
  if (!name.startsWith('metadata.')) return false
  // The analyzer of network policies judges the hooks of Helm.
  if (INSTALLER_ANNOTATION.test(`${name}: ${text}`)) return !name.includes('helm.sh/')
  return kind === 'ClusterRole' && name.startsWith('metadata.labels.') && !DESCRIPTIVE_LABEL.test(name)
}

/** A string can hold many manifests, of which only some speak of access. Audit policies in strings are compared. */
function listAccessTexts({ name, text }: Field, onlySettingsCount: boolean): string[] {
  const isSetting = AUTHORIZATION_SETTING.test(name) || AUDIT_FLAG_IN_COMMAND.test(text)
  return text
    .split(/^---/m)
    .filter(
      part =>
        isSetting ||
        AUTHORIZATION_SETTING.test(part) ||
        (!onlySettingsCount && (ACCESS_TEXT.test(part) || CLOUD_GRANT.test(part))),
    )
    .filter(part => !/audit\.k8s\.io\/|kind: CustomResourceDefinition/.test(part))
    .map(part =>
      maskImages(part)
        .replace(/^[ \t]*(?:#.*)?\n/gm, '')
        .trim(),
    )
}

/** Lists the scalars in the order of their lists. The order of keys does not count. */
export function listFields(object: KubernetesObject): Field[] {
  const fields: Field[] = []
  const pending: { path: Path; keys: string[]; value: unknown }[] = [
    { path: [], keys: [], value: nodeToValue(object.root) },
  ]
  for (let item = pending.pop(); item; item = pending.pop()) {
    const { path, keys, value } = item
    if (typeof value === 'object' && value !== null) {
      const children = Array.isArray(value) ? [...value.entries()] : Object.entries(value).sort(byKey)
      // The value of an item such as { name: authorization-mode, value: RBAC } is known by that name.
      const nameOf = (key: string) => (key === 'value' && 'name' in value ? String(value.name) : key)
      for (const [step, child] of children.reverse())
        pending.push({
          path: [...path, step],
          keys: typeof step === 'string' ? [...keys, nameOf(step)] : keys,
          value: child,
        })
      continue
    }
    const isUnresolved = hasPlaceholder(String(value))
    const name = keys.join('.')
    fields.push({ path, name, isUnresolved, text: isUnresolved ? readWrittenText(object, path) : String(value) })
  }
  return fields
}

const byKey = ([a]: [string, unknown], [b]: [string, unknown]): number => (a < b ? -1 : 1)

const EKSCTL_GRANT = /^(?:accessConfig|iamIdentityMappings)\b/
