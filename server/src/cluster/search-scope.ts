/** An answer evaluates one installation. It only says that the files lack an object if the other files lack it too. */

export interface SearchedName {
  /** A kind, the type of a participant such as "account", "custom resource", or "binding of Role" with the role's name. */
  type: string
  name: string
  namespace?: string | undefined
}

/** A file, with the name by which an answer refers to it. */
export interface NamedText {
  name: string
  path: string
  text(): string
}

export type FileSearch = (name: SearchedName) => boolean

export const THIS_INSTALLATION = 'this installation'

/** Says where a missing object was searched for, as in "is not in these files". */
export function formatScopeOfAbsence(
  { isFromLiveCluster, isInFiles }: { isFromLiveCluster?: boolean; isInFiles?: FileSearch | undefined },
  name: SearchedName,
): string {
  if (isFromLiveCluster) return 'the cluster'
  if (isInFiles?.(name)) return THIS_INSTALLATION
  // An operator often names its pods after a custom resource, such as a database cluster.
  const mayComeFromOperator = name.type === 'pods' && isInFiles?.({ ...name, type: 'custom resource' })
  return mayComeFromOperator ? 'the workloads of these files' : 'these files'
}
