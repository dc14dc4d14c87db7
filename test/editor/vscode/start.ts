import { cpSync } from 'node:fs'
import { basename, join } from 'node:path'
import { chromium } from 'playwright-core'
import { command } from '../../../scripts/install/command.ts'
import { root } from '../../../scripts/paths.ts'
import type { Version } from '../../../scripts/vscode/versions.ts'
import { launchOptions } from './browser.ts'
import { installVsCode } from './install/vscode.ts'
import { installExtension, startServer } from './server.ts'
import type { Settings } from './settings.ts'
import { copyWorkspace } from './workspace-copy.ts'

/** Where a running VS Code is. These are plain values, so that other processes can open windows in it. */
export interface VsCodeAddress {
  readonly version: Version
  /** `127.0.0.1:PORT` of its server. */
  readonly authority: string
  readonly token: string
  /** The WebSocket of the browser that shows its windows. */
  readonly browser: string
  /** The file with the server's output. */
  readonly log: string
}

interface StartOptions {
  readonly version: Version
  readonly settings?: Settings
  /** Absolute paths of the folders of other extensions that are installed. */
  readonly others?: readonly string[]
}

/** Starts a VS Code without a window, with the built extension installed as a user would install it. */
export async function startVsCode({
  version,
  settings,
  others = [],
}: StartOptions): Promise<{ address: VsCodeAddress; stop(): Promise<void> }> {
  const { folder, data, logs, remove } = copyWorkspace(undefined)
  const vsix = join(folder, 'whichrule.vsix')
  const [installation] = await Promise.all([
    installVsCode(version),
    command(process.execPath, ['scripts/package.mjs', vsix], { cwd: root }),
  ])
  for (const other of others) cpSync(other, join(data, 'extensions', basename(other)), { recursive: true })
  await installExtension(installation, vsix, data)
  const log = join(logs, 'server.log')
  const browser = await chromium.launchServer({ ...launchOptions(installation), host: '127.0.0.1' })
  const server = await startServer(installation, { data, log, settings })
  return {
    address: { version, authority: server.authority, token: server.token, browser: browser.wsEndpoint(), log },
    async stop() {
      await browser.close()
      await server.stop()
      remove()
    },
  }
}
