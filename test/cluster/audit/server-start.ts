/** Finds out whether kube-apiserver starts with some flags and files, in a tenth of the time of a whole start. */
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { LOOPBACK } from '../../support/free-port.ts'
import { spawnApiServer } from '../control-plane/servers.ts'

/** What kube-apiserver finds in its container. Paths are those in the container, and start with /etc/ or /var/. */
export interface Container {
  readonly flags: readonly string[]
  /** The folders that are mounted. */
  readonly mounts: readonly string[]
  /** Texts by path. Only those in a mounted folder exist. */
  readonly files: Readonly<Record<string, string>>
}

/** Makes a folder the container's root: writes the files below it, and returns the flags with paths below it. */
export function writeContainer(root: string, { flags, mounts, files }: Container): string[] {
  const relocate = (text: string) => text.replace(/(?<!\w)\/(etc|var)\//g, path => root + path)
  for (const mount of ['/var/log', ...mounts]) mkdirSync(root + mount, { recursive: true })
  for (const [path, text] of Object.entries(files))
    if (mounts.some(mount => path.startsWith(`${mount}/`))) writeFileSync(root + path, relocate(text))
  return flags.map(relocate)
}

/** kube-apiserver reads this file just after it has set up auditing, and before it needs etcd. */
const MISSING_FILE = 'missing-admission-configuration'

/** To generate a certificate takes longer than the rest, so each server gets that of an earlier one. */
const certificateFiles = new Map<string, Buffer>()

/** The error with which kube-apiserver ends, in one line, or undefined if it starts. */
export async function findStartError(container: Container): Promise<string | undefined> {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-start-'))
  try {
    for (const [name, content] of certificateFiles) writeFileSync(join(folder, name), content)
    const flags = [`--admission-control-config-file=${MISSING_FILE}`, ...writeContainer(folder, container)]
    const server = await spawnApiServer({ folder, etcd: `http://${LOOPBACK}:1`, users: [], flags })
    await once(server.child, 'exit')
    const error = extractError(readFileSync(server.log, 'utf8').replaceAll(folder, ''))
    // Another test has taken the port since it was found to be free.
    if (error.includes('address already in use')) return await findStartError(container)
    if (!error.includes(MISSING_FILE)) return error
    for (const name of ['apiserver.crt', 'apiserver.key']) certificateFiles.set(name, readFileSync(join(folder, name)))
    return undefined
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

function extractError(log: string): string {
  const error = /"command failed" err=(.*)/s.exec(log)?.[1] ?? /^(?:Error|panic): (.*)/m.exec(log)?.[1]
  if (error === undefined) throw new Error(`kube-apiserver ended without an error:\n${log.slice(-2000)}`)
  return error.replaceAll('\\', '').replace(/\s+/g, ' ').trim()
}
