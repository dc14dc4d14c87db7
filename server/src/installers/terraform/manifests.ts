/** Converts the resources of the providers kubernetes and kubectl to YAML. */

import { KINDS_OF_RESOURCES } from '../../base/terraform-resources.ts'
import type { Origin } from '../../helm/model/types.ts'
import { lineAt, lineStartsOf } from '../../yaml/lines.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import type { InstalledManifest } from '../plan.ts'
import { type FileScope, listNestedBlocks, type NestedBlock, readAttribute, typeOfBlock } from './blocks.ts'
import { listYamlLines } from './hcl/encode.ts'
import { callFunction } from './hcl/functions.ts'
import type { Block } from './hcl/syntax.ts'
import {
  deriveUnknown,
  findUnknown,
  type HclMap,
  type HclValue,
  isCollectionValue,
  isHclMap,
  isUnknown,
  toHclList,
  toText,
} from './hcl/values.ts'
import { toUnknownSource } from './release-values.ts'
import type { ResourceInstance } from './resources.ts'

/** Any other field has the same name in camel case. */
const RENAMED_FIELDS = new Map(
  Object.entries({
    rule: 'rules',
    subject: 'subjects',
    container: 'containers',
    init_container: 'initContainers',
    non_resource_urls: 'nonResourceURLs',
    volume: 'volumes',
    volume_mount: 'volumeMounts',
    host_pid: 'hostPID',
    cluster_ip: 'clusterIP',
    cluster_ips: 'clusterIPs',
    external_ips: 'externalIPs',
    load_balancer_ip: 'loadBalancerIP',
  }),
)

/** These blocks are a map. Any other is an item of a list. */
const SINGLE_BLOCK =
  /^(?:metadata|spec|aggregation_rule|ip_block|(?:\w+_)?(?:selector|template|ref)|security_context|se_linux_options|value_from|host_path|secret|config_map|projected|service_account_token|csi|persistent_volume_claim|ephemeral)$/

/** Terraform's own arguments, and the fields that decide no request. */
const SKIPPED_FIELD =
  /^(?:count|for_each|depends_on|provider|lifecycle|timeouts|provisioner|wait_for_\w+|(?:image_pull_)?secret)$/

/** Of a workload or a Service, only the fields that the readers in cluster/ use are evaluated. */
const WORKLOAD_FIELDS = new Set(
  Object.values({
    identity: 'metadata name namespace labels spec selector match_labels match_expressions key operator values',
    pods: 'template job_template replicas suspend container init_container image restart_policy',
    ports: 'host_network port container_port target_port node_port protocol',
    service: 'type external_name external_traffic_policy cluster_ip cluster_ips external_ips load_balancer_ip',
    token: 'service_account_name automount_service_account_token projected sources service_account_token audience',
    nodeAccess: 'host_pid security_context privileged host_path path',
    settings: 'command args env value env_from prefix value_from field_ref field_path items',
    references: 'secret secret_name secret_ref secret_key_ref config_map config_map_ref config_map_key_ref',
    volumes: 'volume volume_mount read_only csi driver fs_type volume_attributes node_publish_secret_ref',
    claims: 'persistent_volume_claim claim_name ephemeral volume_claim_template',
    claimSpec: 'access_modes storage_class_name volume_name volume_mode',
    ownership: 'fs_group fs_group_change_policy se_linux_options level role user',
  }).flatMap(names => names.split(' ')),
)

const BOOLEAN_FIELD =
  /^(?:host_network|host_pid|privileged|read_only|suspend|attach_required|pod_info_on_mount|automount_service_account_token)$/

/** Often the result of another resource. Left out, it is as unknown as an address that the cluster assigns, and the rest of the Service stays certain. */
const ASSIGNED_FIELD = /^(?:load_balancer_ip|external_ips|node_port)$/

const NUMBER_FIELD = /port$|^(?:replicas|fs_group)$/

const toFieldName = (name: string): string =>
  RENAMED_FIELDS.get(name) ?? name.replace(/_(\w)/g, (_, letter: string) => letter.toUpperCase())

/** The provider's schema has strings for all scalars but a few booleans. It sends a port with only digits as a number. */
function convertField(name: string, value: HclValue): HclValue {
  if (ASSIGNED_FIELD.test(name) && findUnknown(value)) return null
  if (value === null || isUnknown(value)) return value
  if (isHclMap(value)) return withoutNulls([...value].map(([key, item]) => [key, convertField('', item)]))
  if (isCollectionValue(value)) return toHclList(value).map(item => convertField('', item ?? ''))
  const text = toText(value)
  if (BOOLEAN_FIELD.test(name)) return text === 'true'
  if (text === '' && /^(?:port|protocol|api_group)$/.test(name)) return null
  return NUMBER_FIELD.test(name) && /^\d+$/.test(text) ? Number(text) : text
}

const withoutNulls = (entries: readonly (readonly [string, HclValue])[]): Map<string, HclValue> =>
  new Map(entries.filter(([, value]) => value !== null))

/** One user or group with an unknown name stands for any number of them. One with a known name may not exist. */
const standsForAll = (subject: HclMap, nested: NestedBlock | undefined): boolean =>
  !nested?.repeatedBy ||
  ((subject.get('kind') === 'User' || subject.get('kind') === 'Group') && isUnknown(subject.get('name')))

/** A diff must see a change of `for_each`, even if the name does not read it. */
function withRepetition(subject: Map<string, HclValue>, nested: NestedBlock | undefined): HclMap {
  const name = subject.get('name')
  if (!nested?.repeatedBy || !isUnknown(name)) return subject
  return subject.set('name', { ...deriveUnknown('dynamic', [name, nested.repeatedBy]), pattern: name.pattern })
}

function describeNestedBlock(type: string, parent: Block): { name: string; isList: boolean } {
  // A StatefulSet has a list of claim templates, and an ephemeral volume has one.
  const isPlural = type === 'port' || (type === 'volume_claim_template' && parent.type === 'spec')
  return { name: toFieldName(type) + (isPlural ? 's' : ''), isList: isPlural || !SINGLE_BLOCK.test(type) }
}

function convertBlock(block: Block, scope: FileScope, isRead: (name: string) => boolean): Map<string, HclValue> {
  const attributes = [...block.attributes.keys()]
    .filter(isRead)
    .map(name => [toFieldName(name), convertField(name, readAttribute(block, name, scope))] as const)
  const blocks = [...new Set(block.blocks.map(typeOfBlock))].filter(isRead).map(type => {
    const nested = listNestedBlocks(block, type, scope)
    const items = nested.map(item => convertBlock(item.block, item.scope, isRead))
    const repeatedBy = nested.flatMap(item => item.repeatedBy ?? [])
    const { name, isList } = describeNestedBlock(type, block)
    if (repeatedBy.length > 0 && type === 'subject' && items.every((item, at) => standsForAll(item, nested[at])))
      return [name, items.map((item, at) => withRepetition(item, nested[at]))] as const
    if (repeatedBy.length > 0) return [name, deriveUnknown('dynamic', [repeatedBy, items])] as const
    return [name, !isList || items.length === 0 ? (items[0] ?? null) : items] as const
  })
  const fields = withoutNulls([...attributes, ...blocks])
  // The provider's default for a subject is the namespace "default", and not that of the binding. It keeps "".
  if (fields.get('kind') === 'ServiceAccount' && !fields.has('namespace')) fields.set('namespace', 'default')
  scope.place(fields, block)
  return fields
}

function withNamespace(object: HclValue, namespace: HclValue, { run }: ResourceInstance): HclValue {
  const metadata = isHclMap(object) ? object.get('metadata') : undefined
  if (!isHclMap(object) || !isHclMap(metadata)) return deriveUnknown('a manifest without metadata', [object, namespace])
  const placed = new Map(metadata).set('namespace', namespace)
  const origin = run.origins.get(metadata)
  if (origin) run.origins.set(placed, origin)
  return new Map(object).set('metadata', placed)
}

function readTypedObject(resource: ResourceInstance): HclValue {
  const [apiVersion = '', kind = ''] = KINDS_OF_RESOURCES.get(resource.type.replace(/_v1$/, '')) ?? []
  const isWorkload = /^(?:apps|batch)\//.test(apiVersion) || kind === 'Pod' || kind === 'Service'
  const isRead = (name: string) => (isWorkload ? WORKLOAD_FIELDS.has(name) : !SKIPPED_FIELD.test(name))
  const object = convertBlock(resource.block, resource.scope, isRead).set('apiVersion', apiVersion).set('kind', kind)
  const metadata = object.get('metadata')
  const lacksNamespace = !/^(?:Cluster|Namespace|CSI)/.test(kind) && isHclMap(metadata) && !metadata.get('namespace')
  return lacksNamespace ? withNamespace(object, 'default', resource) : object
}

/** kubernetes_labels adds labels to an object that exists. They count for a Namespace, whose definitions are merged. */
function readNamespaceLabels({ block, scope }: ResourceInstance): HclValue | undefined {
  const fields = convertBlock(block, scope, name => /^(?:api_version|kind|metadata|name|labels)$/.test(name))
  const metadata = fields.get('metadata')
  if (fields.get('kind') !== 'Namespace' || !isHclMap(metadata)) return undefined
  fields.set('metadata', new Map(metadata).set('labels', fields.get('labels') ?? null)).delete('labels')
  return fields
}

/** Returns a map, or the text of YAML. */
function readContent(resource: ResourceInstance): HclValue | undefined {
  const { type, block, scope } = resource
  if (type === 'kubernetes_labels') return readNamespaceLabels(resource)
  if (type === 'kubernetes_manifest') return readAttribute(block, 'manifest', scope)
  if (type !== 'kubectl_manifest') return readTypedObject(resource)
  const body = readAttribute(block, 'yaml_body', scope)
  const namespace = readAttribute(block, 'override_namespace', scope)
  if (namespace === null || body === null || isCollectionValue(body)) return body
  return withNamespace(callFunction('yamldecode', [body]), namespace, resource)
}

export function toManifestContent(value: HclValue, { run, origin }: ResourceInstance): InstalledManifest['content'] {
  if (isHclMap(value)) {
    const lines = listYamlLines(value)
    const text = lines.map(line => `${line.text}\n`).join('')
    const origins = lines.map(({ owners }) => owners.map(owner => run.origins.get(owner)).find(Boolean) ?? origin)
    return { text, originOf: createLineLookup(text, origins, origin) }
  }
  const text = value === null || isCollectionValue(value) ? PLACEHOLDER : toText(value)
  const file = run.filesByText.get(text)
  return file && /\.ya?ml$/.test(file.path) ? { file } : { text, originOf: createLineLookup(text, [], origin) }
}

/** The result outlives the evaluation, so it must not refer to it. */
function createLineLookup(text: string, origins: readonly Origin[], fallback: Origin): (offset: number) => Origin {
  const lineStarts = lineStartsOf(text)
  return offset => origins[lineAt(lineStarts, offset)] ?? fallback
}

export function readTerraformManifest(resource: ResourceInstance): InstalledManifest | undefined {
  const { address, origin, presence } = resource
  const value = readContent(resource)
  if (value === undefined) return undefined
  const inputs = [presence, value]
  const unknown = findUnknown(inputs) && { ...toUnknownSource(inputs, origin), affectsAllObjects: isUnknown(presence) }
  return { id: address, origin, content: toManifestContent(value, resource), unknown }
}
