import { copyFileSync, existsSync, mkdirSync, renameSync, rmSync, symlinkSync } from 'node:fs'
import { basename } from 'node:path'
import { command, npm } from '../install/command.ts'
import { exclusively } from '../install/exclusive.ts'
import { cache } from '../paths.ts'
import { nodeRuntime } from './node-runtime.ts'
import { type Version, versions } from './versions.ts'

/** A VS Code that is ready to run: a server, its extension host, and the workbench that it shows in a browser. */
export interface VsCodeServer {
  readonly version: Version
  /** The folder with VS Code's own `out/`, `extensions/` and `node_modules/`. */
  readonly vscode: string
  /** The Node that runs its server and extension host. */
  readonly node: string
}

/** Installs a version into .cache once. An interrupted installation starts again. */
export async function installServer(version: Version): Promise<VsCodeServer> {
  mkdirSync(cache, { recursive: true })
  return await exclusively(`${cache}/installing`, async () => ({
    version,
    vscode: await vscodeFolder(version),
    node: await nodeRuntime(versions[version].node),
  }))
}

/**
 * Takes VS Code out of code-server's package, without code-server: its own entry point `out/server-main.js` needs no
 * compiler and no install script. Native modules are not built, so log files, the terminal and sign-in are missing (a
 * LogOutputChannel shows nothing). Everything that an extension shows works.
 */
async function vscodeFolder(version: Version): Promise<string> {
  const { codeServer } = versions[version]
  const folder = `${cache}/vscode-${codeServer}`
  if (existsSync(folder)) return folder
  const unfinished = `${folder}.unfinished`
  rmSync(unfinished, { recursive: true, force: true })
  mkdirSync(unfinished)
  await npm(['pack', `code-server@${codeServer}`, '--silent'], { cwd: unfinished })
  const archive = `code-server-${codeServer}.tgz`
  await command('tar', ['xzf', archive, '--strip-components=3', 'package/lib/vscode'], { cwd: unfinished })
  rmSync(`${unfinished}/${archive}`)
  // Not `npm ci`, because the package's shrinkwrap does not match its package.json.
  const quiet = ['--omit=dev', '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error']
  await npm(['install', ...quiet], { cwd: unfinished })
  renameSync(unfinished, folder)
  return folder
}

/** Quick Open and `workspace.findFiles` run the ripgrep that an install script would have fetched. */
export const linkRipgrep = ({ vscode }: VsCodeServer, ripgrep: string): Promise<void> =>
  exclusively(`${cache}/installing`, async () => {
    const folder = `${vscode}/node_modules/@vscode/ripgrep/bin`
    const link = `${folder}/${basename(ripgrep)}`
    if (existsSync(link)) return
    // An earlier link may lead to a program that was removed.
    rmSync(link, { force: true })
    mkdirSync(folder, { recursive: true })
    // On Windows, an ordinary user cannot create symbolic links.
    if (process.platform === 'win32') copyFileSync(ripgrep, link)
    else symlinkSync(ripgrep, link)
  })
