/** A VS Code version that tests run on, from the npm package `code-server`. */
export interface VsCodeVersion {
  /** The version of the package: 4.N.P contains VS Code 1.N.P, apart from the patch version. */
  readonly codeServer: string
  /** The major version of Node for its server. Older ones do not start it, and newer ones are untested. */
  readonly node: 22 | 24
  /** Whether it includes ripgrep, or needs a separate one. */
  readonly ripgrep: boolean
}

/** The oldest VS Code that package.json supports (`engines.vscode`), and the newest that is available. */
export const versions = {
  '1.103': { codeServer: '4.103.2', node: 22, ripgrep: false },
  '1.151': { codeServer: '4.151.0', node: 24, ripgrep: true },
} as const satisfies Record<string, VsCodeVersion>

export type Version = keyof typeof versions

export const oldestVersion: Version = '1.103'
export const newestVersion: Version = '1.151'

/** The versions of Node that are installed from npm. */
export const nodes = { 22: '22.24.0', 24: '24.22.3' } as const
