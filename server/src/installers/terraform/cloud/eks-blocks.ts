/** Reads the access entries, policy associations and aws-auth mappings of EKS from resources, and from its usual module. */

import { EKS_MODULE } from '../../../base/cloud-grants.ts'
import { RenderError } from '../../../helm/model/failure.ts'
import type { Origin } from '../../../helm/model/types.ts'
import { attempt } from '../../attempt.ts'
import { readAttribute } from '../blocks.ts'
import { callFunction } from '../hcl/functions.ts'
import type { Expression } from '../hcl/syntax.ts'
import type { HclValue, UnknownValue } from '../hcl/values.ts'
import { deriveUnknown, isHclMap, isUnknown } from '../hcl/values.ts'
import { toPattern } from '../releases.ts'
import type { ResourceInstance } from '../resources.ts'
import { argumentOf, itemsOf, locateWord, nameMember, readBlockArguments } from './arguments.ts'

/** What one block, or one item of an argument, says about a principal. */
export interface EksGrant {
  resource: ResourceInstance
  origin: Origin
  /** The name of its cluster, or the expression that gives it. */
  cluster: string
  source: 'entry' | 'aws-auth'
  principal: HclValue
  type?: HclValue
  username?: HclValue
  groups?: HclValue
  policies?: readonly { arn: HclValue; scope: HclValue; origin: Origin }[]
  /** Set if an unknown value decides which grants there are. */
  unknown?: UnknownValue | undefined
}

const isEksModule = ({ block, scope }: ResourceInstance): boolean =>
  block.type === 'module' && EKS_MODULE.test(toPattern(readAttribute(block, 'source', scope)))

export const isEksBlock = (resource: ResourceInstance): boolean =>
  resource.block.type === 'module' ? isEksModule(resource) : /^(?:aws|kubernetes)_/.test(resource.block.labels[0] ?? '')

const readOwn = ({ block, scope }: ResourceInstance, name: string): HclValue => readAttribute(block, name, scope)

const isSubmodule = (resource: ResourceInstance): boolean =>
  toPattern(readOwn(resource, 'source')).includes('/modules/')

export const isClusterDefinition = (resource: ResourceInstance): boolean =>
  resource.block.labels[0] === 'aws_eks_cluster' || (isEksModule(resource) && !isSubmodule(resource))

export function nameCluster(resource: ResourceInstance): string {
  const name = readOwn(resource, 'cluster_name') ?? (isClusterDefinition(resource) ? readOwn(resource, 'name') : null)
  return nameMember(name)
}

const readAccessConfig = ({ block, scope }: ResourceInstance, name: string): HclValue =>
  argumentOf(
    argumentOf(
      readBlockArguments(block, scope, type => type === 'access_config'),
      'access_config',
    ),
    name,
  )

export const ignoresAwsAuth = (resource: ResourceInstance): boolean =>
  isClusterDefinition(resource) &&
  (readOwn(resource, 'authentication_mode') ?? readAccessConfig(resource, 'authentication_mode')) === 'API'

export function listEksGrants(resource: ResourceInstance): EksGrant[] {
  const { block, scope, origin } = resource
  const common = { resource, origin, cluster: nameCluster(resource), source: 'entry' } as const
  if (block.type === 'module') return readOwn(resource, 'create') === false ? [] : listGrantsOfModule(common)
  switch (block.labels[0]) {
    case 'aws_eks_cluster':
      return readCreator(common, 'bootstrap_cluster_creator_admin_permissions', readAccessConfig)
    case 'aws_eks_access_entry':
      return [{ ...common, ...readEntry(readBlockArguments(block, scope)) }]
    case 'aws_eks_access_policy_association': {
      const args = readBlockArguments(block, scope)
      return [{ ...common, principal: argumentOf(args, 'principal_arn'), policies: [readPolicy(args, origin)] }]
    }
    default:
      return ['mapRoles', 'mapUsers'].flatMap(key =>
        listMappings(readConfigMapList(resource, key), { ...common, cluster: '' }),
      )
  }
}

type Common = Pick<EksGrant, 'resource' | 'origin' | 'cluster' | 'source'>

const readEntry = (args: HclValue) => ({
  principal: argumentOf(args, 'principal_arn'),
  type: argumentOf(args, 'type'),
  username: argumentOf(args, 'user_name'),
  groups: argumentOf(args, 'kubernetes_groups'),
})

const readPolicy = (args: HclValue, origin: Origin) => ({
  arn: argumentOf(args, 'policy_arn'),
  scope: argumentOf(args, 'access_scope'),
  origin,
})

const locateItem = (item: HclValue, { resource, origin }: Common): Origin =>
  (isHclMap(item) && resource.run.origins.get(item)) || origin

const isTrue = (value: HclValue): boolean => value === true || value === 'true'

function listGrantsOfModule(common: Common): EksGrant[] {
  const { resource } = common
  const withArgument = (name: string) => ({
    ...common,
    origin: locateWord(name, resource.origin) ?? resource.origin,
  })
  const entries = itemsOf(readOwn(resource, 'access_entries')).map((entry): EksGrant => {
    const origin = locateItem(entry, withArgument('access_entries'))
    const policies = itemsOf(argumentOf(entry, 'policy_associations')).map(policy =>
      readPolicy(policy, locateItem(policy, { ...common, origin })),
    )
    return { ...common, origin, ...readEntry(entry), policies, unknown: isUnknown(entry) ? entry : undefined }
  })
  // The submodule, and version 17 of the module, manage the ConfigMap by default.
  const isManaged = (names: readonly string[], byDefault: boolean) => {
    const values = names.map(name => readOwn(resource, name))
    return values.every(value => value === null) ? byDefault : values.some(value => isTrue(value) || isUnknown(value))
  }
  const lists = [
    ...(isManaged(['manage_aws_auth_configmap', 'create_aws_auth_configmap'], isSubmodule(resource))
      ? ['aws_auth_roles', 'aws_auth_users']
      : []),
    ...(isManaged(['manage_aws_auth'], true) ? ['map_roles', 'map_users'] : []),
  ]
  return [
    ...entries,
    ...readCreator(common, 'enable_cluster_creator_admin_permissions', readOwn),
    ...lists.flatMap(name => listMappings(readOwn(resource, name), withArgument(name))),
  ]
}

const CLUSTER_ADMIN = 'arn:aws:eks::aws:cluster-access-policy/AmazonEKSClusterAdminPolicy'

function readCreator(common: Common, name: string, read: typeof readOwn): EksGrant[] {
  const value = read(common.resource, name)
  if (!isTrue(value) && !isUnknown(value)) return []
  const origin = locateWord(name, common.origin) ?? common.origin
  const policies = [{ arn: CLUSTER_ADMIN, scope: new Map([['type', 'cluster']]), origin }]
  return [
    {
      ...common,
      origin,
      principal: '(whoever runs Terraform)',
      policies,
      unknown: isUnknown(value) ? value : undefined,
    },
  ]
}

const listMappings = (list: HclValue, common: Common): EksGrant[] =>
  itemsOf(list).map(item => ({
    ...common,
    origin: locateItem(item, common),
    source: 'aws-auth',
    principal: argumentOf(item, 'rolearn') ?? argumentOf(item, 'userarn'),
    username: argumentOf(item, 'username'),
    groups: argumentOf(item, 'groups'),
    unknown: isUnknown(item) ? item : undefined,
  }))

/** The list is evaluated before yamlencode turns it into a text, in which unknown ARNs would lose their names. */
function readConfigMapList({ block, scope }: ResourceInstance, key: string): HclValue {
  const data = block.attributes.get('data')
  const isKey = (name: Expression) =>
    (name.type === 'variable' ? name.name : name.type === 'literal' && name.value) === key
  const encoded = data?.value.type === 'object' ? data.value.entries.find(([name]) => isKey(name))?.[1] : undefined
  const [list] = encoded?.type === 'call' && /^(?:yaml|json)encode$/.test(encoded.name) ? encoded.args : []
  if (data && list)
    return readAttribute({ attributes: new Map([[key, { ...data, value: list }]]), blocks: [] }, key, scope)
  const text = argumentOf(readAttribute(block, 'data', scope), key)
  if (text === null) return null
  const decoded = attempt(() => callFunction('yamldecode', [isUnknown(text) ? (text.pattern ?? text) : text]))
  return decoded instanceof RenderError || typeof decoded === 'string' ? deriveUnknown(key, [text]) : decoded
}
