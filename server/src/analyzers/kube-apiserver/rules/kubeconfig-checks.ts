import type { StructReader } from '../../../objects/struct-reader.ts'
import { atEntry, atKey } from '../../../yaml/path.ts'
import { defineCheck } from '../../contract/rule.ts'
import { listKubeconfigEntries } from '../model/kubeconfig.ts'
import type { ServerContext } from '../model/review.ts'

const HEADER = { apiVersion: 'v1', kind: 'Config' }

/** The fields with a base64 "-data" variant, and the PEM block type that each must contain. */
const DATA = [
  ['cluster', 'certificate-authority', 'CERTIFICATE'],
  ['user', 'client-certificate', 'CERTIFICATE'],
  ['user', 'client-key', 'PRIVATE KEY'],
] as const

/** Like Go's base64.StdEncoding, which needs the padding and only skips line breaks. */
function decodeBase64(text: string): string | undefined {
  const joined = text.replace(/[\r\n]/g, '')
  return joined.length % 4 === 0 && /^[A-Za-z\d+/]*={0,2}$/.test(joined) ? atob(joined) : undefined
}

const dataOf = (owner: StructReader | undefined, key: string) => decodeBase64(owner?.text(`${key}-data`) ?? '')

/** clientcmd.Load decodes all entries, also those that the current context does not use. */
export const kubeconfigDecodingCheck = defineCheck<ServerContext>()({
  messages: {
    header: 'kube-apiserver does not start: the {key} of a kubeconfig has to be {value}.',
    twice: 'kube-apiserver does not start: another {part} has the same name.',
    base64: 'kube-apiserver does not start: {key}-data is not base64. Encode the whole PEM file.',
  },
  check({ webhook }, { report }) {
    if (!webhook) return
    const { root } = webhook
    for (const [key, value] of Object.entries(HEADER))
      if (!['', value, `/${value}`].includes(root.text(key)))
        report('header', atEntry([...root.path, key]), { key, value })
    for (const part of ['cluster', 'context', 'user']) {
      const names = new Set<string>()
      for (const entry of listKubeconfigEntries(root, part)) {
        if (names.has(entry.text('name'))) report('twice', atEntry(entry.path), { part })
        names.add(entry.text('name'))
      }
    }
    for (const [part, key] of DATA)
      for (const entry of listKubeconfigEntries(root, part))
        if (dataOf(entry.struct(part), key) === undefined)
          report('base64', atKey([...entry.path, part, `${key}-data`]), { key })
  },
})

/** validateAuthInfo and validateClusterInfo in k8s.io/client-go/tools/clientcmd/validation.go, 1.34. */
export const kubeconfigCredentialsCheck = defineCheck<ServerContext>()({
  messages: {
    both: 'kube-apiserver does not start: "{key}" cannot be used together with "{other}". Remove one of them.',
    pem: 'kube-apiserver does not start: {key}-data has no PEM block with a {block}.',
    exec: 'kube-apiserver does not start: "exec" needs "{key}".',
  },
  check({ webhook }, { report }) {
    if (!webhook?.cluster) return
    const { cluster, user } = webhook
    const checkPair = (owner: StructReader | undefined, key: string, otherKey: string) => {
      if (owner?.text(key) && owner.text(otherKey))
        report('both', atKey([...owner.path, key]), { key, other: otherKey })
    }
    checkPair(user, user?.text('username') ? 'username' : 'password', 'token')
    const hasCertificate = Boolean(user?.text('client-certificate') || user?.text('client-certificate-data'))
    for (const [part, key, block] of DATA) {
      const owner = webhook[part]
      if (!owner || (part === 'user' && !hasCertificate)) continue
      checkPair(owner, key, `${key}-data`)
      const data = cluster.text('server').startsWith('https:') ? dataOf(owner, key) : undefined
      if (data && !data.includes(`${block}-----`))
        report('pem', atKey([...owner.path, `${key}-data`]), { key, block: block.toLowerCase() })
    }
    const exec = user?.struct('exec')
    const needed = ['command', 'apiVersion', ...(exec?.text('apiVersion').endsWith('/v1') ? ['interactiveMode'] : [])]
    for (const key of needed) if (exec?.text(key) === '') report('exec', atKey(exec.path), { key })
  },
})
