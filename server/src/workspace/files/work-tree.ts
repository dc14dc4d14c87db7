import type { SourceFile } from './source-file.ts'

/**
 * The repository around the files of a snapshot, which are often only a part of it. Without Git, it is the folder that
 * the user has chosen.
 */
export interface WorkTree {
  hasGit: boolean
  scan(): WorkTreeListing
  /** Returns the path from the root to a file of the snapshot, or undefined if the file is elsewhere. */
  nameOf(uri: string): string | undefined
  /** The inverse of `nameOf`. */
  uriOf(name: string): string
  findAbsence(name: string): Absence
}

interface WorkTreeListing {
  /** The files as they are now, each with its name as its URI. A file is only read when its text is needed. */
  files: readonly SourceFile[]
  /** The real name of each file that is listed by a path through a symbolic link. */
  realNames: ReadonlyMap<string, string>
}

/** Undefined unless there is certainly nothing at a path. A script probably creates a file that Git ignores. */
type Absence = 'missing' | 'ignored' | undefined

export interface WorkTreeSettings {
  /** Returns the same object for all files of a repository. It is absent without a file system. */
  findWorkTree?: ((uri: string) => WorkTree | undefined) | undefined
}

export function findAbsence(path: string, { findWorkTree }: WorkTreeSettings): Absence {
  const workTree = findWorkTree?.(path)
  const name = workTree?.nameOf(path)
  return name === undefined ? undefined : workTree?.findAbsence(name)
}
