/** Finds the blocks that grant access in a way that is not evaluated: the roles of Google and Azure, and other modules for EKS. */

import { ADMIN_ARGUMENT, BASIC_ROLE, CLOUD_ROLE } from '../../../base/cloud-grants.ts'
import type { NamedCloudGrant } from '../../plan.ts'
import type { HclMap, HclValue } from '../hcl/values.ts'
import { fingerprintOf, isHclMap, isUnknown, listParts } from '../hcl/values.ts'
import type { ResourceInstance } from '../resources.ts'
import { argumentOf, itemsOf, locateWord, readBlockArguments, toMember } from './arguments.ts'

const MEMBER_ARGUMENT = /member|principal|group|user|arn|account/

/** `hasGke` is true if the files have a cluster of GKE. */
export function readNamedGrants({ block, scope, origin, run }: ResourceInstance, hasGke: boolean): NamedCloudGrant[] {
  const isCluster = block.labels[0] === 'azurerm_kubernetes_cluster'
  const args = readBlockArguments(block, scope, isCluster ? name => /role_based_access_control$/.test(name) : undefined)
  const findRole = (text: HclValue) => {
    if (typeof text !== 'string') return undefined
    return text === 'system:masters' || (hasGke && BASIC_ROLE.test(text))
      ? text
      : (CLOUD_ROLE.exec(text) ?? ADMIN_ARGUMENT.exec(text))?.[0]
  }
  const place = fingerprintOf(
    ['project', 'projects', 'folder', 'org_id', 'scope', 'name'].map(name =>
      block.type === 'module' || name !== 'name' ? argumentOf(args, name) : null,
    ),
  )
  const toGrant = (role: string, owner: HclMap, holders: readonly HclValue[]): NamedCloudGrant[] => {
    const at = locateWord(role, origin) ?? run.origins.get(owner) ?? origin
    const leaves = holders
      .flatMap(listParts)
      .filter(part => (typeof part === 'string' && part !== '' && !findRole(part)) || isUnknown(part))
    return leaves.length > 0
      ? [{ id: `${role} ${place}`, role, origin: at, members: leaves.map(leaf => toMember(leaf, at)) }]
      : []
  }
  const listMembers = (owner: HclMap) =>
    [...owner].flatMap(([name, value]) => (MEMBER_ARGUMENT.test(name) ? [value] : []))
  // A role is the key above its members, or a value next to them.
  return listParts(args)
    .filter(isHclMap)
    .flatMap(owner =>
      [...owner].flatMap(([key, value]) => {
        const ofKey = findRole(key)
        if (ofKey) return toGrant(ofKey, owner, [value])
        const roles = isHclMap(value) ? [] : itemsOf(value).flatMap(item => findRole(item) ?? [])
        const members = [listMembers(owner), listMembers(args), [key]].find(values =>
          values.flatMap(listParts).some(part => isUnknown(part) || (typeof part === 'string' && !findRole(part))),
        )
        return roles.flatMap(role => toGrant(role, owner, members ?? []))
      }),
    )
}
