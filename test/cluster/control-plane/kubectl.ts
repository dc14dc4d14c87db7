import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { ADMINISTRATOR, tokenFor } from './api-client.ts'

export interface KubectlOptions {
  /** One of the cluster's users; the administrator by default. */
  readonly user?: string
  readonly cwd?: string
  /** Standard input. */
  readonly input?: string
  /** Milliseconds after which it is killed; a minute by default. */
  readonly timeout?: number
  /** It is killed as soon as its output matches, for commands that do not end. */
  readonly stopAt?: RegExp
  readonly env?: Readonly<Record<string, string>>
}

export interface KubectlResult {
  readonly status: number | 'killed'
  readonly stdout: string
  readonly stderr: string
}

/** Writes a kubeconfig with a context for each user, which has the user's name. */
export function writeKubeconfig(
  file: string,
  server: string,
  caFile: string,
  users: readonly string[],
  namespace?: string,
): void {
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'test', cluster: { server, 'certificate-authority': caFile } }],
    users: users.map(name => ({ name, user: { token: tokenFor(name) } })),
    contexts: users.map(name => ({ name, context: { cluster: 'test', user: name, namespace } })),
    'current-context': ADMINISTRATOR,
  }
  writeFileSync(file, JSON.stringify(config))
}

/** Runs kubectl. A failure is a result, not a rejection. */
export function runKubectl(
  program: string,
  args: readonly string[],
  { user = ADMINISTRATOR, cwd, input, timeout = 60_000, stopAt, env }: KubectlOptions,
): Promise<KubectlResult> {
  const options = { cwd, timeout, env: { ...process.env, ...env }, killSignal: 'SIGKILL', maxBuffer: Infinity } as const
  return new Promise((resolve, reject) => {
    const child = execFile(program, [`--context=${user}`, ...args], options, (error, stdout, stderr) => {
      if (typeof error?.code === 'string') reject(error)
      else resolve({ status: error ? (error.code ?? 'killed') : 0, stdout, stderr })
    })
    // A command that does not read its input can end before all of it is written.
    child.stdin?.on('error', () => {}).end(input)
    for (const stream of stopAt ? [child.stdout, child.stderr] : []) {
      let output = ''
      stream?.on('data', chunk => {
        output += chunk
        if (stopAt?.test(output)) child.kill('SIGKILL')
      })
    }
  })
}
