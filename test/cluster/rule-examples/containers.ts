/** The container of a kube-apiserver that uses an example. */
import { stringify } from 'yaml'
import { formatPolicy, mergePolicies, type Policy } from '../audit/merge-policies.ts'
import type { Container } from '../audit/server-start.ts'
import type { Example, Manifest } from './examples.ts'

/** The part of kubeadm's ClusterConfiguration. Before v1beta4, extraArgs is a mapping. */
interface ApiServer {
  readonly extraArgs?: readonly { readonly name: string; readonly value: string }[] | Readonly<Record<string, string>>
  readonly extraVolumes?: readonly { readonly mountPath: string }[]
}

const USUAL_KUBECONFIG = {
  apiVersion: 'v1',
  kind: 'Config',
  clusters: [{ name: 'collector', cluster: { server: 'https://collector.example.com' } }],
  contexts: [{ name: 'audit', context: { cluster: 'collector' } }],
  'current-context': 'audit',
}

/** Whether nothing is lost if the example's rules are moved into another file. */
export const isPlainPolicy = ({ manifests: [first, ...others] }: Example): boolean =>
  others.length === 0 &&
  first?.apiVersion === 'audit.k8s.io/v1' &&
  first.kind === 'Policy' &&
  Array.isArray(first.rules) &&
  first.rules.length > 0

/** One policy with the rules of plain policies. It logs the server's own requests. */
export function mergeExamples(examples: readonly Example[]): string {
  const policies = examples.map(({ manifests }) => manifests[0] as Manifest & Policy)
  return formatPolicy({ rules: [...mergePolicies(policies, ['alice']), { level: 'Metadata' }] })
}

export const createPolicyContainer = (policy: string): Container => ({
  flags: ['--audit-policy-file=/etc/audit/policy.yaml', '--audit-log-path=/var/log/audit.log'],
  mounts: ['/etc/audit'],
  files: { '/etc/audit/policy.yaml': policy },
})

/** As kubeadm would write it, which is not among the tests' programs. An example without a kubeconfig gets a usual one. */
export function createFlagContainer({ manifests }: Example, policy: string): Container {
  const configuration = manifests.find(({ kind }) => kind === 'ClusterConfiguration')
  const { extraArgs = [], extraVolumes = [] } = (configuration?.apiServer ?? {}) as ApiServer
  const args: string[][] = Array.isArray(extraArgs)
    ? extraArgs.map(({ name, value }) => [name, value])
    : Object.entries(extraArgs)
  const kubeconfig = manifests.find(({ kind }) => kind === 'Config') ?? USUAL_KUBECONFIG
  const texts = new Map([
    ['audit-policy-file', policy],
    // The server sends its events, and they must not leave this computer.
    ['audit-webhook-config-file', stringify(kubeconfig).replace(/(server: https?:\/\/)[\w.-]+/g, '$1127.0.0.1')],
  ])
  return {
    flags: args.map(([name, value]) => `--${name}=${value}`),
    mounts: extraVolumes.map(({ mountPath }) => mountPath),
    files: Object.fromEntries(args.flatMap(([name = '', path]) => (texts.has(name) ? [[path, texts.get(name)]] : []))),
  }
}
