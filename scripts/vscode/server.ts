import { randomBytes } from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { command } from '../install/command.ts'
import { spawnTied, type TiedProcess } from '../spawn-tied.ts'
import type { VsCodeServer } from './install.ts'

/** A running VS Code server: its workbench is a web page, and extensions run in Node as on the desktop. */
export interface Server {
  /** `127.0.0.1:PORT`: the page's address, and the authority of remote URIs. */
  readonly authority: string
  /** The connection token. Without it, other users of this machine could run commands through the server. */
  readonly token: string
  stop(): Promise<void>
}

export interface ServerOptions {
  /** The folder for the server's data, extensions and settings. */
  readonly data: string
  /** The file for the server's output. */
  readonly log: string
  readonly settings: Readonly<Record<string, unknown>>
  /** Additional flags for the server. */
  readonly flags?: readonly string[]
}

/** The empty gallery prevents requests to open-vsx.org. */
const env = { EXTENSIONS_GALLERY: '{}' }

/** Installs an extension from its .vsix into the server's data folder. */
export async function installExtension({ node, vscode }: VsCodeServer, vsix: string, data: string): Promise<void> {
  const options = ['--accept-server-license-terms', '--server-data-dir', data]
  await command(node, [`${vscode}/out/server-main.js`, ...options, '--install-extension', vsix, '--force'], { env })
}

/** Starts the server on a free port that is only reachable from this machine, and waits until it listens. It ends with this process. */
export async function startServer({ node, vscode }: VsCodeServer, options: ServerOptions): Promise<Server> {
  writeSettings(options)
  const args = [`${vscode}/out/server-main.js`, ...flags, '--server-data-dir', options.data, ...(options.flags ?? [])]
  if (!options.settings['security.workspace.trust.enabled']) args.push('--disable-workspace-trust')
  // The token is passed in a file, because other users can see the arguments of a process.
  const token = randomBytes(16).toString('hex')
  const tokenFile = `${options.data}/connection-token`
  writeFileSync(tokenFile, token, { mode: 0o600 })
  const server = spawnTied(node, [...args, '--connection-token-file', tokenFile], { log: options.log, env })
  try {
    return { authority: `127.0.0.1:${await listeningPort(server, options.log)}`, token, stop: server.kill }
  } catch (error) {
    await server.kill()
    throw error
  }
}

const flags = [
  '--host',
  '127.0.0.1',
  '--port',
  '0',
  '--accept-server-license-terms',
  '--disable-telemetry',
  '--disable-experiments',
]

function writeSettings({ data, settings }: ServerOptions): void {
  for (const scope of ['Machine', 'User']) {
    mkdirSync(`${data}/data/${scope}`, { recursive: true })
    writeFileSync(`${data}/data/${scope}/settings.json`, JSON.stringify(settings))
  }
}

async function listeningPort(server: TiedProcess, log: string): Promise<number> {
  for (let waited = 0; waited < 60_000 && !server.hasEnded(); waited += 50) {
    const [, port] = /Extension host agent listening on (\d+)/.exec(readFileSync(log, 'utf8')) ?? []
    if (port) return Number(port)
    await sleep(50)
  }
  throw new Error(`VS Code's server did not start:\n${readFileSync(log, 'utf8').slice(-4000)}`)
}
