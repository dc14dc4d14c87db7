import { installServer, linkRipgrep, type VsCodeServer } from '../../../../scripts/vscode/install.ts'
import { type Version, versions } from '../../../../scripts/vscode/versions.ts'
import { findPrograms } from '../../../install/programs.ts'

/** A VS Code, and a browser to show it. */
export interface Installation extends VsCodeServer {
  /** Executable of Chromium. */
  readonly chromium: string
}

/** Installs a version once, with everything else that tests need. */
export async function installVsCode(version: Version): Promise<Installation> {
  const { chromium } = await findPrograms(['chromium'])
  const server = await installServer(version)
  if (!versions[version].ripgrep) await linkRipgrep(server, (await findPrograms(['ripgrep'])).ripgrep)
  return { ...server, chromium }
}
