/**
 * Opens a folder in VS Code with the extension: `tsx scripts/open-editor.ts FILE.vsix FOLDER FILE`. Uses the VS Code or
 * VSCodium on PATH. If there is none, or it fails, uses VS Code's server in a browser tab.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync } from 'node:fs'
import { delimiter, resolve } from 'node:path'
import { cache } from './paths.ts'
import { installServer, linkRipgrep } from './vscode/install.ts'
import { installExtension, startServer } from './vscode/server.ts'
import { type Version, versions } from './vscode/versions.ts'

const [vsix = '', folder = '', file = ''] = process.argv.slice(2)

if (!['code', 'codium'].some(openDesktop)) await openInBrowser()

function openDesktop(editor: string): boolean {
  const said = (args: string[]) => {
    const { status } = spawnSync(editor, args, { stdio: 'ignore', shell: process.platform === 'win32' })
    return status === 0
  }
  if (!said(['--version'])) return false
  console.log(`Opening ${folder} in ${editor}, with the extension installed.`)
  return said(['--install-extension', vsix, '--force']) && said([folder, '--goto', `${folder}/${file}`])
}

async function openInBrowser(): Promise<void> {
  // The version that runs on the current Node, otherwise the newest with its own Node.
  const version: Version = process.versions.node.startsWith('20.') ? '1.100' : '1.139'
  console.log(
    `No VS Code on PATH. Opening VS Code ${version} in the browser; the first download takes a minute or two.`,
  )
  const server = await installServer(version)
  if (!versions[version].ripgrep) {
    const ripgrep = process.env.PATH?.split(delimiter)
      .map(path => resolve(path, 'rg'))
      .find(existsSync)
    if (ripgrep) await linkRipgrep(server, ripgrep)
    else console.log('To find files with Ctrl+P in this VS Code, install ripgrep or use Node 22 or later.')
  }
  const data = `${cache}/start`
  mkdirSync(data, { recursive: true })
  await installExtension(server, vsix, data)
  const settings = {
    'files.autoSave': 'off',
    'workbench.startupEditor': 'none',
    'telemetry.telemetryLevel': 'off',
    // The examples are inside the clone, which Git would ask about first.
    'git.openRepositoryInParentFolders': 'always',
  }
  const { authority } = await startServer(server, { data, log: `${data}/server.log`, settings })
  // Ctrl-C is the usual end, not a failure.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => process.exit(0))
  const payload = JSON.stringify([['openFile', `vscode-remote://${authority}${folder}/${file}`]])
  const address = `http://${authority}/?${new URLSearchParams({ folder, payload })}`
  console.log(`\nVS Code with Whichrule: ${address}\nPress Ctrl-C to stop.`)
  openTab(address)
}

/** Opens the browser on a desktop. The address is printed in any case. */
function openTab(address: string): void {
  const { platform, env } = process
  if (platform === 'darwin') spawnSync('open', [address])
  else if (platform === 'win32') spawnSync('explorer', [address])
  else if (env.DISPLAY || env.WAYLAND_DISPLAY) spawnSync('xdg-open', [address], { stdio: 'ignore' })
}
