import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { ADMINISTRATOR, createApiClient, type HttpRequest, type HttpResponse } from './api-client.ts'
import { type KubectlOptions, type KubectlResult, runKubectl, writeKubeconfig } from './kubectl.ts'
import { findProgram } from './programs.ts'
import { type Server, spawnApiServer, spawnEtcd, type User } from './servers.ts'

/** A running control plane without nodes or controllers. */
export interface Cluster {
  readonly apiServer: Server
  /** A temporary folder, which `stop` deletes. */
  readonly folder: string
  /** With these variables, kubectl is on PATH and has a context for each user. */
  readonly env: Readonly<Record<string, string>>
  request(request: HttpRequest): Promise<HttpResponse>
  kubectl(args: readonly string[], options?: KubectlOptions): Promise<KubectlResult>
  stop(): Promise<void>
}

export interface ClusterOptions {
  /** In addition to the administrator. */
  readonly users?: readonly User[]
  /** Returns further flags for kube-apiserver. It can write their files into the cluster's folder. */
  readonly flags?: (folder: string) => readonly string[]
}

/** Starts etcd and kube-apiserver, and waits until they are ready. Rejects with the log of a server that ends before. */
export async function startCluster({ users: others = [], flags }: ClusterOptions = {}): Promise<Cluster> {
  const kubectl = await findProgram('kubectl')
  const users = [{ name: ADMINISTRATOR, groups: ['system:masters'] }, ...others]
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-cluster-'))
  const servers: Server[] = []
  const stop = async () => {
    await Promise.all(servers.map(server => server.kill()))
    rmSync(folder, { recursive: true, force: true })
  }
  try {
    const etcd = await spawnEtcd(folder)
    servers.push(etcd)
    const apiServer = await spawnApiServer({ folder, etcd: etcd.url, users, flags: flags?.(folder) ?? [] })
    servers.push(apiServer)
    const certificate = `${folder}/apiserver.crt`
    const request = await connect(apiServer.url, certificate, servers)
    const env = {
      PATH: `${dirname(kubectl)}${delimiter}${process.env.PATH}`,
      KUBECONFIG: `${folder}/kubeconfig`,
      // kubectl keeps its cache there, and reads no preferences of the user who runs the tests.
      HOME: folder,
    }
    const names = users.map(({ name }) => name)
    writeKubeconfig(env.KUBECONFIG, apiServer.url, certificate, names)
    const run: Cluster['kubectl'] = (args, options) =>
      runKubectl(kubectl, args, { ...options, env: { ...env, ...options?.env } })
    return { apiServer, folder, env, request, kubectl: run, stop }
  } catch (error) {
    await stop()
    throw error
  }
}

/** The namespace "default" can appear after the server is ready. */
const READY_PATHS = ['/readyz', '/api/v1/namespaces/default']

async function connect(url: string, certificate: string, servers: readonly Server[]): Promise<Cluster['request']> {
  for (const deadline = Date.now() + 120_000; ; await sleep(100)) {
    const failed = servers.find(server => server.hasEnded()) ?? (Date.now() > deadline ? servers.at(-1) : undefined)
    if (failed) throw new Error(`A server did not start:\n${readFileSync(failed.log, 'utf8').slice(-4000)}`)
    try {
      const request = createApiClient(url, readFileSync(certificate, 'utf8'))
      const responses = await Promise.all(READY_PATHS.map(path => request({ path })))
      if (responses.every(({ status }) => status === 200)) return request
    } catch {
      // It has not written its certificate yet, or does not listen.
    }
  }
}
