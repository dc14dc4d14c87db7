import { anyStruct, bool, list, type Schema, struct, text, texts } from '../../objects/schema-terms.ts'

/** Only what concerns auditing is checked, and kubeadm and the kubelet know the other fields. */
export const apiServerSchema = anyStruct('A kube-apiserver: a static pod, or a ClusterConfiguration of kubeadm.')

const strings = (...keys: string[]) => Object.fromEntries(keys.map(key => [key, text(`The ${key}.`)]))

const named = (part: string, fields: Record<string, Schema>): Schema =>
  list(
    `The ${part}s.`,
    struct(`A ${part} with its name.`, { ...strings('name'), [part]: struct(`The ${part}.`, fields) }),
  )

/** k8s.io/client-go/tools/clientcmd/api/v1, 1.34. Only its types are checked, because unknown fields are ignored. */
export const kubeconfigSchema = struct('The kubeconfig of an audit webhook.', {
  ...strings('apiVersion', 'kind', 'current-context'),
  preferences: anyStruct('Settings of kubectl.'),
  contexts: named('context', strings('cluster', 'user', 'namespace')),
  clusters: named('cluster', {
    ...strings('server', 'tls-server-name', 'proxy-url', 'certificate-authority', 'certificate-authority-data'),
    'insecure-skip-tls-verify': bool('Whether any certificate of the server is accepted.'),
  }),
  users: named('user', {
    ...strings('client-certificate', 'client-certificate-data', 'client-key', 'client-key-data'),
    ...strings('token', 'tokenFile', 'username', 'password', 'as'),
    exec: struct('A program that prints credentials.', {
      ...strings('apiVersion', 'command', 'interactiveMode'),
      args: texts('Its arguments.', 'An argument.'),
    }),
  }),
})
