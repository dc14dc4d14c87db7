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
  /** Returns undefined if the state is unknown, as in a submodule, which may not be checked out. */
  lookUp(name: string): 'file' | 'folder' | 'missing' | 'ignored' | undefined
}

interface WorkTreeListing {
  /** The files as they are now, each with its name as its URI. A file is only read when its text is needed. */
  files: readonly SourceFile[]
  /** The real name of each file that is listed by a path through a symbolic link. */
  realNames: ReadonlyMap<string, string>
}

export interface WorkTreeSettings {
  /** Whether the snapshot has all manifests of its work tree, which then need not be searched. */
  hasAllFiles?: (() => boolean) | undefined
  /** Returns the same object for all files of a repository. It is absent without a file system. */
  findWorkTree?: ((uri: string) => WorkTree | undefined) | undefined
}
