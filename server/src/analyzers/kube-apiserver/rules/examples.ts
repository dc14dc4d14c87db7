interface ExampleServer {
  /** The flags after the usual ones, each as "audit-log-mode: batch". */
  flags: readonly string[]
  /** The paths that are mounted. */
  mounts?: readonly string[]
}

/** A kube-apiserver for the examples of rules. */
export function apiServerExample({ flags, mounts = [POLICY_FOLDER, LOG_FOLDER] }: ExampleServer): string {
  const list = flags.map(flag => {
    const [name = '', value = ''] = flag.split(': ')
    return `    - name: ${name}\n      value: ${value}\n`
  })
  const volumes = mounts.map((path, i) => {
    const name = path.startsWith('/etc/') ? 'audit-policy' : 'audit-logs'
    const readOnly = name === 'audit-policy' ? '      readOnly: true\n' : ''
    const suffix = mounts.indexOf(path) < i ? '-2' : ''
    return `    - name: ${name}${suffix}\n      hostPath: ${path}\n      mountPath: ${path}\n${readOnly}      pathType: DirectoryOrCreate\n`
  })
  return `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
apiServer:
  extraArgs:
${list.join('')}${volumes.length > 0 ? `  extraVolumes:\n${volumes.join('')}` : ''}`
}

const POLICY_FOLDER = '/etc/kubernetes/audit'
const LOG_FOLDER = '/var/log/kubernetes/audit'

export const POLICY_FLAG = `audit-policy-file: ${POLICY_FOLDER}/policy.yaml`
export const LOG_FLAG = `audit-log-path: ${LOG_FOLDER}/audit.log`
export const LOG_MOUNT = LOG_FOLDER
export const POLICY_MOUNT = POLICY_FOLDER
export const WEBHOOK_FLAG = `audit-webhook-config-file: ${POLICY_FOLDER}/webhook.yaml`
export const BATCH_FLAGS = ['audit-log-mode: batch', 'audit-log-batch-max-size: "10"']
export const WAIT_FLAG = 'audit-log-batch-max-wait: 1s'
