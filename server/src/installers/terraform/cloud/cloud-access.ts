/** Writes the grants of one root module as manifests, and names those that are not evaluated. */

import { areNodeGroups, EKS_API_VERSION } from '../../../base/cloud-grants.ts'
import type { Origin } from '../../../helm/model/types.ts'
import type { InstalledManifest, NamedCloudGrant } from '../../plan.ts'
import type { HclMap, HclValue, UnknownValue } from '../hcl/values.ts'
import { findUnknown, fingerprintOf, isUnknown } from '../hcl/values.ts'
import { toManifestContent } from '../manifests.ts'
import { toPattern } from '../releases.ts'
import type { ResourceInstance } from '../resources.ts'
import { argumentOf, itemsOf, nameMember } from './arguments.ts'
import type { EksGrant } from './eks-blocks.ts'
import { ignoresAwsAuth, isClusterDefinition, isEksBlock, listEksGrants, nameCluster } from './eks-blocks.ts'
import { readNamedGrants } from './named-grants.ts'

export interface CloudContents {
  /** "" unless the module has several clusters. */
  cluster: string
  manifests: InstalledManifest[]
  cloudGrants: NamedCloudGrant[]
}

/** What all Terraform files of a repository say. */
export interface CloudFacts {
  hasGke: boolean
  /** Each EKS cluster has the mode API, so that no aws-auth counts, wherever it is. */
  hasOnlyApiMode: boolean
}

export function readCloudBlocks(resources: readonly ResourceInstance[], facts: CloudFacts): CloudContents[] {
  const present = resources.filter(({ presence }) => presence !== false)
  const ofEks = present.filter(isEksBlock)
  const definitions = ofEks.filter(isClusterDefinition)
  const grants = withClusterNames(ofEks.flatMap(listEksGrants), definitions)
  const clusters = [...new Set(grants.map(({ cluster }) => cluster).filter(Boolean))]
  const named = present.filter(resource => !isEksBlock(resource)).flatMap(each => readNamedGrants(each, facts.hasGke))
  return (clusters.length > 1 ? clusters : ['']).map(cluster => {
    const isOfCluster = (name: string) => cluster === '' || name === '' || name === cluster
    const [definition, ...others] = definitions.filter(resource => isOfCluster(nameCluster(resource)))
    const isApiOnly = definition !== undefined && [definition, ...others].every(ignoresAwsAuth)
    const ofCluster = grants.filter(
      grant => isOfCluster(grant.cluster) && !isForNodes(grant) && !(isApiOnly && grant.source === 'aws-auth'),
    )
    return {
      cluster,
      manifests: [
        ...toManifests(ofCluster.filter(grant => !findDoubt(grant))),
        ...(isApiOnly && facts.hasOnlyApiMode ? [toManifest('Cluster', 'mode', API_MODE, definition)] : []),
      ],
      cloudGrants: [...named, ...ofCluster.flatMap(toNamedGrant)],
    }
  })
}

/** The output of a module stands for the name that it was given. If a module defines one cluster, any unknown name means it. */
function withClusterNames(grants: readonly EksGrant[], definitions: readonly ResourceInstance[]): EksGrant[] {
  const names = new Map(definitions.map(each => [`module.${each.block.labels[0]}`, nameCluster(each)]))
  const [only] = definitions.length === 1 ? definitions : []
  return grants.map(grant => {
    const isExpression = grant.cluster.includes('.')
    return { ...grant, cluster: only && isExpression ? nameCluster(only) : (names.get(grant.cluster) ?? grant.cluster) }
  })
}

const API_MODE = { spec: new Map([['accessConfig', new Map([['authenticationMode', 'API']])]]) }

const isForNodes = ({ type, groups = null }: EksGrant): boolean =>
  (typeof type === 'string' && type !== 'STANDARD') || areNodeGroups(itemsOf(groups).map(toPattern))

/** Finds the unknown value that decides what a principal gets, or whether it gets it. A block for each unknown principal stands for all. */
function findDoubt({
  resource: { presence },
  principal,
  groups = null,
  policies = [],
  unknown,
}: EksGrant): UnknownValue | undefined {
  const condition = isUnknown(principal) && repetitionIsOpen(presence, principal) ? true : presence
  const scopes = policies.flatMap(({ arn, scope }) => [
    policyNameOf(arn),
    argumentOf(scope, 'type'),
    argumentOf(scope, 'namespaces'),
  ])
  return unknown ?? findUnknown([condition, groups, scopes])
}

const repetitionIsOpen = (presence: HclValue, principal: UnknownValue): boolean =>
  isUnknown(presence) && presence.title === principal.title

/** The partition in a policy's ARN is often unknown. */
const policyNameOf = (arn: HclValue): HclValue => /cluster-access-policy\/(\w+)$/.exec(toPattern(arn))?.[1] ?? arn

function toNamedGrant(grant: EksGrant): NamedCloudGrant[] {
  const { principal, cluster, origin, source, resource, groups = null, policies = [] } = grant
  const name = nameMember(principal)
  const doubt = findDoubt(grant)
  const member = { title: name, text: fingerprintOf([principal, cluster]), origin }
  if (!doubt) return [{ id: name, role: name, origin, members: [member], isEvaluated: true }]
  const role = `${source === 'entry' ? 'an access entry' : 'aws-auth'} from ${doubt.title}`
  const text = fingerprintOf([resource.presence, principal, groups, policies.map(({ arn, scope }) => [arn, scope])])
  return [{ id: role, role, origin, members: [{ title: name, text, origin }] }]
}

function toManifests(grants: readonly EksGrant[]): InstalledManifest[] {
  const entries = Map.groupBy(
    grants.filter(({ source }) => source === 'entry'),
    ({ principal }) => nameMember(principal),
  )
  const mappings = grants.filter(({ source }) => source === 'aws-auth')
  const data = new Map([['mapRoles', mappings.map(toMapping)]])
  return [
    ...Array.from(entries, ([name, same]) =>
      toManifest(
        'AccessEntry',
        name,
        { spec: toEntrySpec(name, same) },
        { ...same[0].resource, origin: same[0].origin },
      ),
    ),
    ...(mappings[0] ? [toManifest('ConfigMap', 'aws-auth', { data }, mappings[0].resource)] : []),
  ]
}

function placeFields(fields: Record<string, HclValue | undefined>, origin: Origin, { run }: ResourceInstance): HclMap {
  const map = new Map(
    Object.entries(fields).flatMap(([name, value]) =>
      value === undefined || value === null ? [] : [[name, value] as const],
    ),
  )
  run.origins.set(map, origin)
  return map
}

const toMapping = ({ principal, username, groups = null, origin, resource }: EksGrant): HclMap =>
  placeFields({ rolearn: nameMember(principal), username, groups: itemsOf(groups) }, origin, resource)

/** An entry and its associations are separate resources. */
function toEntrySpec(principalARN: string, grants: readonly [EksGrant, ...EksGrant[]]): HclMap {
  const { origin, resource, username } = grants.find(({ groups }) => groups !== undefined) ?? grants[0]
  const accessPolicies = grants
    .flatMap(({ policies = [] }) => policies)
    .map(({ arn, scope, origin }) => {
      const accessScope = placeFields(
        { type: argumentOf(scope, 'type'), namespaces: itemsOf(argumentOf(scope, 'namespaces')) },
        origin,
        resource,
      )
      return placeFields({ policyARN: policyNameOf(arn), accessScope }, origin, resource)
    })
  const kubernetesGroups = grants.flatMap(({ groups = null }) => itemsOf(groups))
  return placeFields({ principalARN, username, kubernetesGroups, accessPolicies }, origin, resource)
}

function toManifest(
  kind: string,
  name: string,
  fields: Record<string, HclValue>,
  resource: ResourceInstance,
): InstalledManifest {
  const isConfigMap = kind === 'ConfigMap'
  const metadata = new Map(Object.entries({ name, ...(isConfigMap && { namespace: 'kube-system' }) }))
  const object = new Map(
    Object.entries({ apiVersion: isConfigMap ? 'v1' : EKS_API_VERSION, kind, metadata, ...fields }),
  )
  return { id: `${kind} ${name}`, origin: resource.origin, content: toManifestContent(object, resource) }
}
