/** An answer evaluates one installation. It only says that the files lack an object if the other files lack it too. */

export interface SearchedName {
  /** A kind, the type of a participant such as "account", or "roleRef" for a binding of the named role. */
  type: string
  name: string
  namespace?: string | undefined
}

export type FileSearch = (name: SearchedName) => boolean

export const THIS_INSTALLATION = 'this installation'

/** Says where a missing object was searched for, as in "is not in these files". */
export function formatScopeOfAbsence(
  { isFromLiveCluster, isInFiles }: { isFromLiveCluster?: boolean; isInFiles?: FileSearch | undefined },
  name: SearchedName,
): string {
  if (isFromLiveCluster) return 'the cluster'
  return isInFiles?.(name) ? THIS_INSTALLATION : 'these files'
}
