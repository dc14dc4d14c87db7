import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { isOpenShiftRole } from '../../../cluster/read-access.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../../yaml/placeholder.ts'
import type { DeployedObjects } from '../../contract/deployed-objects.ts'
import { indexDeployedRbac } from '../evaluate/deployed-index.ts'
import { isDefaultRoleName } from '../model/default-roles.ts'
import type { IndexedRole } from '../model/model.ts'

/** The roles of every cluster and of kubeadm, which need not be in the files. */
export const isBuiltInRole = (name: string): boolean =>
  isDefaultRoleName(name) || name.startsWith('kubeadm:') || name === 'extension-apiserver-authentication-reader'

/** The roles in the files, by name, and the known parts of names that a template fills in. */
interface KnownRoles {
  byName: ReadonlyMap<string, readonly IndexedRole[]>
  /** The roles that a missing name may have been intended for. */
  candidates: readonly IndexedRole[]
  /** The start and end of names that a template fills in. */
  open: readonly { kind: string; start: string; end: string }[]
}

/** For `cluster.memo`. These roles are not checked, but bindings can grant them. */
export const openShiftRoleNames = ({ access }: ManifestIndex): ReadonlySet<string> =>
  new Set(access.filter(({ object }) => isOpenShiftRole(object)).map(({ name }) => name))

/** Indexes the target's roles by name. Pass it to `deployed.memo` to cache the result. */
export function indexKnownRoles(deployed: DeployedObjects): KnownRoles {
  const byName = new Map<string, IndexedRole[]>()
  const templatedNames: KnownRoles['open'][number][] = []
  for (const role of deployed.memo(indexDeployedRbac).roles) {
    const { name } = role.model.metadata
    const parts = name.split(PLACEHOLDER)
    const sameNameRoles = byName.get(name)
    if (hasPlaceholder(name))
      templatedNames.push({ kind: role.model.kind, start: parts[0] ?? '', end: parts.at(-1) ?? '' })
    else if (sameNameRoles) sameNameRoles.push(role)
    else byName.set(name, [role])
  }
  return { byName, candidates: [...byName.values()].flat(), open: templatedNames }
}

export const matchesTemplatedRoleName = ({ open }: KnownRoles, kind: string, name: string): boolean =>
  open.some(
    namePattern => namePattern.kind === kind && name.startsWith(namePattern.start) && name.endsWith(namePattern.end),
  )
