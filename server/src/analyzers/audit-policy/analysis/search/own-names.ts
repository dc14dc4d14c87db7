import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { isDns1123Label } from '../../../../kubernetes/names.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'

/** Names from the user's files. Examples prefer them to invented names if a rule matches any name. */
export interface OwnNames {
  users: readonly string[]
  namespaces: readonly string[]
}

export const NO_NAMES: OwnNames = { users: [], namespaces: [] }

/** Collects names for examples. Skips `system:` users and `kube-` namespaces, which are rarely of interest. */
export function collectUsersAndNamespaces({ access, workloads, namespaces }: ManifestIndex): OwnNames {
  const users = access.flatMap(accessObject => ('users' in accessObject ? accessObject.users : []))
  const places = [...[...workloads, ...access].map(({ namespace }) => namespace), ...namespaces.keys()]
  return {
    users: distinct(users.filter(name => /^(?!system:)[^*]+$/.test(name))),
    namespaces: distinct(places.filter(name => isDns1123Label(name) && !name.startsWith('kube-'))),
  }
}

const distinct = (names: readonly string[]): string[] => [...new Set(names)].filter(name => !hasPlaceholder(name))
