/**
 * Finds the blocks that grant access in a way that is not evaluated: the roles of Google and Azure, and other modules for EKS.
 * Such a grant is a gap for users and groups, and never for service accounts.
 */

import { ADMIN_ARGUMENT, BASIC_ROLE, CLOUD_ROLE } from '../../../base/cloud-grants.ts'
import type { Origin } from '../../../helm/model/types.ts'
import type { NamedCloudGrant, Unknown } from '../../plan.ts'
import type { HclMap, HclValue } from '../hcl/values.ts'
import { fingerprintOf, isCollectionValue, isHclMap, isUnknown, listParts } from '../hcl/values.ts'
import type { ResourceInstance } from '../resources.ts'
import { argumentOf, itemsOf, locateWord, nameMember, readBlockArguments } from './arguments.ts'

const MEMBER_ARGUMENT =
  /(?:^|_)(?:members?|principals?|groups?|users?|service_accounts?)(?:_(?:object_)?(?:ids?|arns?|emails?|address))?$|(?:role|user)_?arns?$/

/** These decide where or when a role counts. */
const SCOPE_ARGUMENT = /scope|namespace|condition/

/** An address, an ARN or an object ID. Any other text of a module can be a password, and is not printed. */
const MEMBER_NAME =
  /^(?:arn:\S+|(?:\w+:)?[\w.+-]+@[\w-]+(?:\.[\w-]+)+|domain:\S+|all\w*Users|[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})$/i

/** A role, with the values that say who gets it, and the map that has it. */
interface RoleUse {
  role: string
  owner: HclMap
  holders: readonly HclValue[]
}

type FindRole = (text: HclValue) => string | undefined

/** `hasGke` is true if the files have a cluster of GKE. */
export function readNamedGrants({ block, scope, origin, run }: ResourceInstance, hasGke: boolean): NamedCloudGrant[] {
  const isCluster = block.labels[0] === 'azurerm_kubernetes_cluster'
  const args = readBlockArguments(block, scope, isCluster ? name => /role_based_access_control$/.test(name) : undefined)
  const findRole: FindRole = text => {
    if (typeof text !== 'string') return undefined
    return text === 'system:masters' || (hasGke && BASIC_ROLE.test(text))
      ? text
      : (CLOUD_ROLE.exec(text) ?? ADMIN_ARGUMENT.exec(text))?.[0]
  }
  const names = ['project', 'projects', 'folder', 'org_id', 'scope', ...(block.type === 'module' ? ['name'] : [])]
  const place = fingerprintOf(names.map(name => argumentOf(args, name)))
  return listRoleUses(args, [], findRole).flatMap(use => {
    const at = locateWord(use.role, run.origins.get(use.owner) ?? origin) ?? locateWord(use.role, origin) ?? origin
    const members = listMembers(use, at, findRole)
    return members.length > 0 ? { id: `${use.role} ${place}`, role: use.role, origin: at, members } : []
  })
}

/** A role is the key above its members, or a value next to or below them. Without members, the key above it stands for them. */
function listRoleUses(value: HclValue, outer: readonly HclValue[], findRole: FindRole, parentKey = ''): RoleUse[] {
  if (!isHclMap(value))
    return isCollectionValue(value)
      ? itemsOf(value).flatMap(item => listRoleUses(item, outer, findRole, parentKey))
      : []
  const ownMembers = [...value].flatMap(([name, item]) => (MEMBER_ARGUMENT.test(name) ? listLeaves(item) : []))
  const members = ownMembers.length > 0 ? ownMembers : outer
  return [...value].flatMap(([key, item]): RoleUse[] => {
    const ofKey = findRole(key)
    if (ofKey) return [{ role: ofKey, owner: value, holders: [item === true ? key : item] }]
    const roles = isHclMap(item) ? [] : itemsOf(item).flatMap(each => findRole(each) ?? [])
    const holders = members.length > 0 ? members : [`${parentKey} ${key}`]
    return [...roles.map(role => ({ role, owner: value, holders })), ...listRoleUses(item, members, findRole, key)]
  })
}

/** A map can have its members as keys. */
const listLeaves = (value: HclValue): HclValue[] =>
  listParts(value)
    .flatMap(part => (isHclMap(part) ? [...part.keys()].filter(key => MEMBER_NAME.test(key)) : [part]))
    .filter(part => (typeof part === 'string' && part !== '') || isUnknown(part))

function listMembers({ owner, holders }: RoleUse, origin: Origin, findRole: FindRole): Unknown[] {
  const scope = [...owner].flatMap(([name, value]) => (SCOPE_ARGUMENT.test(name) ? [value] : []))
  return holders
    .flatMap(holder => listLeaves(holder))
    .map(leaf => ({ title: findRole(leaf) ? '' : nameShownMember(leaf), text: fingerprintOf([leaf, scope]), origin }))
}

/** Returns "" for a text that must not be printed. */
function nameShownMember(value: HclValue): string {
  const name = nameMember(value)
  const hasKnownText = !isUnknown(value) || /\w/.test(value.pattern ?? '')
  return !hasKnownText || MEMBER_NAME.test(name) || /^(?:arn|serviceAccount|user|group):/.test(name) ? name : ''
}
