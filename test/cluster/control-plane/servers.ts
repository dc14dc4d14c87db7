/** Starts etcd and kube-apiserver on free ports of the loopback interface. */
import { generateKeyPairSync } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { spawnTied, type TiedProcess } from '../../../scripts/spawn-tied.ts'
import { findFreePort, LOOPBACK } from '../../support/free-port.ts'
import { tokenFor } from './api-client.ts'
import { findProgram } from './programs.ts'

export interface User {
  readonly name: string
  /** kube-apiserver adds system:authenticated. */
  readonly groups?: readonly string[]
}

export interface Server extends TiedProcess {
  readonly url: string
  /** The file with its output. */
  readonly log: string
}

export async function spawnEtcd(folder: string): Promise<Server> {
  const program = await findProgram('etcd')
  const url = `http://${LOOPBACK}:${await findFreePort()}`
  const log = `${folder}/etcd.log`
  const flags = [
    `--data-dir=${folder}/etcd`,
    `--listen-client-urls=${url}`,
    `--advertise-client-urls=${url}`,
    `--listen-peer-urls=http://${LOOPBACK}:0`,
    '--unsafe-no-fsync',
  ]
  // Its data take 120 MB, which an interrupted run would leave behind.
  return { ...spawnTied(program, flags, { log, scratch: `${folder}/etcd` }), url, log }
}

interface ApiServerOptions {
  /** For its keys and its output. It writes its own certificate to apiserver.crt there. */
  readonly folder: string
  readonly etcd: string
  readonly users: readonly User[]
  /** They come last, so they can replace the others. */
  readonly flags: readonly string[]
}

export async function spawnApiServer({ folder, etcd, users, flags }: ApiServerOptions): Promise<Server> {
  const program = await findProgram('kube-apiserver')
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  writeFileSync(`${folder}/accounts.key`, privateKey.export({ type: 'sec1', format: 'pem' }))
  writeFileSync(`${folder}/tokens.csv`, users.map(formatTokenRow).join(''))
  const port = await findFreePort()
  const log = `${folder}/kube-apiserver.log`
  const usual = [
    `--etcd-servers=${etcd}`,
    `--bind-address=${LOOPBACK}`,
    `--advertise-address=${LOOPBACK}`,
    // The Service "kubernetes" cannot have a loopback address as its endpoint.
    '--endpoint-reconciler-type=none',
    `--secure-port=${port}`,
    `--cert-dir=${folder}`,
    `--token-auth-file=${folder}/tokens.csv`,
    '--authorization-mode=RBAC',
    `--service-account-key-file=${folder}/accounts.key`,
    `--service-account-signing-key-file=${folder}/accounts.key`,
    '--service-account-issuer=https://kubernetes.default.svc',
    '--service-cluster-ip-range=10.96.0.0/16',
    // It rejects pods until a controller has created the account "default".
    '--disable-admission-plugins=ServiceAccount',
  ]
  // A flag with a relative path must not write into the repository.
  const server = spawnTied(resolve(program), [...usual, ...flags], { log, cwd: folder })
  return { ...server, url: `https://${LOOPBACK}:${port}`, log }
}

const formatTokenRow = ({ name, groups = [] }: User): string =>
  `${tokenFor(name)},${name},${name}${groups.length > 0 ? `,"${groups.join()}"` : ''}\n`
