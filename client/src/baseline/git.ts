/** The types for the parts of VS Code's Git extension API (version 1) that Whichrule uses. */
import { type Event, extensions, type Uri } from 'vscode'

export interface GitExtension {
  readonly enabled: boolean
  readonly onDidChangeEnablement: Event<boolean>
  getAPI(version: 1): Git
}

export interface Git {
  readonly repositories: Repository[]
  /** null: the file is not in an open repository. */
  getRepository(uri: Uri): Repository | null
  toGitUri(uri: Uri, commit: string): Uri
  readonly onDidOpenRepository: Event<Repository>
}

export interface Repository {
  readonly rootUri: Uri
  readonly state: {
    readonly HEAD: { readonly commit?: string } | undefined
    readonly onDidChange: Event<void>
  } & Record<(typeof CHANGE_LISTS)[number], { uri: Uri; originalUri: Uri; status: number }[]>
  /** Updates the state. */
  status(): Promise<void>
  /** Returns the paths that Git ignores among these. */
  checkIgnore(paths: string[]): Promise<Set<string>>
  /** The file's content in a commit. They reject if the commit does not have the file. */
  show(commit: string, path: string): Promise<string>
  buffer(commit: string, path: string): Promise<{ toString(encoding: 'base64'): string }>
}

export const CHANGE_LISTS = ['mergeChanges', 'indexChanges', 'workingTreeChanges', 'untrackedChanges'] as const

/** A value of `status`. */
export const UNTRACKED = 7

/** undefined: there is no Git extension, as in a browser. */
export const findGitExtension = async (): Promise<GitExtension | undefined> =>
  await extensions.getExtension<GitExtension>('vscode.git')?.activate()
