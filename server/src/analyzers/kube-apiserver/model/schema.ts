import {
  anyStructSchema,
  boolSchema,
  listSchema,
  type Schema,
  structSchema,
  textListSchema,
  textSchema,
} from '../../../objects/schema-terms.ts'

/** Accepts any field. Only audit settings are checked; validating the rest is left to kubeadm and the kubelet. */
export const apiServerSchema = anyStructSchema('A kube-apiserver: a static pod, or a ClusterConfiguration of kubeadm.')

const strings = (...keys: string[]) => Object.fromEntries(keys.map(key => [key, textSchema(`The ${key}.`)]))

const named = (part: string, fields: Record<string, Schema>): Schema =>
  listSchema(
    `The ${part}s.`,
    structSchema(`A ${part} with its name.`, { ...strings('name'), [part]: structSchema(`The ${part}.`, fields) }),
  )

/** k8s.io/client-go/tools/clientcmd/api/v1, 1.34. Only its types are checked, because unknown fields are ignored. */
export const kubeconfigSchema = structSchema('The kubeconfig of an audit webhook.', {
  ...strings('apiVersion', 'kind', 'current-context'),
  preferences: anyStructSchema('Settings of kubectl.'),
  contexts: named('context', strings('cluster', 'user', 'namespace')),
  clusters: named('cluster', {
    ...strings('server', 'tls-server-name', 'proxy-url', 'certificate-authority', 'certificate-authority-data'),
    'insecure-skip-tls-verify': boolSchema('Whether any certificate of the server is accepted.'),
  }),
  users: named('user', {
    ...strings('client-certificate', 'client-certificate-data', 'client-key', 'client-key-data'),
    ...strings('token', 'tokenFile', 'username', 'password', 'as'),
    exec: structSchema('A program that prints credentials.', {
      ...strings('apiVersion', 'command', 'interactiveMode'),
      args: textListSchema('Its arguments.', 'An argument.'),
    }),
  }),
})
