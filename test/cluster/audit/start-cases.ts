/**
 * kube-apiserver configurations to test: the entries of start-inputs.yaml, and random mutations of a typical
 * configuration.
 */
import { readFileSync } from 'node:fs'
import { parse } from 'yaml'
import type { Random } from '../../support/random.ts'
import { pick } from './pick.ts'
import type { Container } from './server-start.ts'

interface Inputs {
  readonly policy: string
  readonly kubeconfig: string
  readonly policies: Readonly<Record<string, string>>
  readonly flags: readonly string[]
  readonly users: readonly string[]
  readonly clusters: readonly string[]
  readonly servers: readonly string[]
  readonly mutants: readonly string[]
  readonly randomFlags: readonly { readonly names: readonly string[]; readonly values: readonly string[] }[]
}

export interface StartCase extends Container {
  readonly title: string
}

const inputs: Inputs = parse(readFileSync(new URL('start-inputs.yaml', import.meta.url), 'utf8'))

export const POLICY_FILE = '/etc/audit/policy.yaml'
const KUBECONFIG_FILE = '/etc/audit/webhook.yaml'

const USUAL: Container = {
  flags: [
    `--audit-policy-file=${POLICY_FILE}`,
    '--audit-log-path=/var/log/audit/audit.log',
    `--audit-webhook-config-file=${KUBECONFIG_FILE}`,
  ],
  mounts: ['/etc/audit', '/var/log/audit'],
  files: { [POLICY_FILE]: inputs.policy, [KUBECONFIG_FILE]: inputs.kubeconfig },
}

const withFile = (path: string, title: string, text: string): StartCase => ({
  ...USUAL,
  title,
  files: { ...USUAL.files, [path]: text },
})

function withFlags(title: string): StartCase {
  const kept = USUAL.flags.filter(flag => !title.includes(flag.replace(/=.*/, '=')))
  return { ...USUAL, title, flags: [...kept, ...title.split(' ')] }
}

/** "$&" in the lines is the line that they replace. */
function withKubeconfigLines(old: RegExp, lines: string): StartCase {
  const text = inputs.kubeconfig.replace(old, lines.replaceAll('\n', '\n      '))
  return withFile(KUBECONFIG_FILE, lines.replace('$&\n', '').replaceAll('\n', ', '), text)
}

/** Mistakes in a line with a key. */
const MUTATIONS: readonly (readonly [string, (line: string) => string])[] = [
  ['removed', () => ''],
  ['repeated', line => `${line}\n${line}`],
  ['indented', line => ` ${line}`],
  ['misspelled', line => line.replace(/.:/, ':')],
  ['capitalized', line => line.replace(/\w/, letter => letter.toUpperCase())],
  ['set to nothing', line => line.replace(/:.*/, ':')],
  ['set to a number', line => line.replace(/:.*/, ': 1')],
  ['set to a word', line => line.replace(/:.*/, ': other')],
  ['set to a list', line => line.replace(/:.*/, ': ["*"]')],
]

/** Each mutation of each line. */
function listMutants(path: string, text: string): StartCase[] {
  const lines = text.trimEnd().split('\n')
  return lines.flatMap((line, index) =>
    MUTATIONS.map(([name, mutate]) => {
      const mutant = lines.map((other, i) => (i === index ? mutate(line) : other))
      return withFile(path, `${line.trim()} (${name})`, `${mutant.join('\n')}\n`)
    }),
  )
}

const RANDOM_CASES = 8

const generate = (create: () => StartCase): StartCase[] => Array.from({ length: RANDOM_CASES }, create)

function chooseMutants(random: Random, path: string, text: string): StartCase[] {
  const mutants = listMutants(path, text)
  return [...mutants.filter(({ title }) => inputs.mutants.includes(title)), ...generate(() => pick(random, mutants))]
}

export function listPolicyCases(random: Random): StartCase[] {
  return [
    ...Object.entries(inputs.policies).map(([title, text]) => withFile(POLICY_FILE, title, text)),
    ...chooseMutants(random, POLICY_FILE, inputs.policy),
  ]
}

export function listFlagCases(random: Random): StartCase[] {
  const generateFlag = () => {
    const { names, values } = pick(random, inputs.randomFlags)
    return `--audit-${pick(random, names)}=${pick(random, values)}`
  }
  return [...inputs.flags.map(withFlags), ...generate(() => withFlags(`${generateFlag()} ${generateFlag()}`))]
}

export function listKubeconfigCases(random: Random): StartCase[] {
  return [
    withFile(KUBECONFIG_FILE, 'unchanged', inputs.kubeconfig),
    ...inputs.users.map(lines => withKubeconfigLines(/token: .*/, lines)),
    ...inputs.clusters.map(lines => withKubeconfigLines(/server: .*/, `$&\n${lines}`)),
    ...inputs.servers.map(url => withKubeconfigLines(/server: .*/, `server: ${url}`)),
    ...chooseMutants(random, KUBECONFIG_FILE, inputs.kubeconfig),
  ]
}
