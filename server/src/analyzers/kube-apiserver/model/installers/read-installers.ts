/**
 * Reads kube-apiserver's flags from k3s, RKE2 and kops configurations. These installers mount the audit files
 * themselves, or run kube-apiserver directly on the node. The model therefore treats the node's whole file system as
 * mounted.
 */
import { createReader, type StructReader } from '../../../../objects/struct-reader.ts'
import { deref, fieldsOf } from '../../../../yaml/fields.ts'
import { nodeAt } from '../../../../yaml/locate.ts'
import type { Path } from '../../../../yaml/path.ts'
import type { MappingNode } from '../../../../yaml/tree.ts'
import { AUDIT_FLAGS } from '../flags.ts'
import type { ApiServer, Argument } from '../model.ts'
import { createBuiltInMount } from './read-kubeadm.ts'

const createServerOnNode = (words: readonly Argument[], path: Path, incomplete: boolean): ApiServer => ({
  arguments: words,
  mounts: [{ ...createBuiltInMount('/', path), readOnly: false }],
  misread: [],
  incomplete,
  path,
  add: () => [],
})

/** With "+", the list is added to that of an earlier file. */
const K3S_KEYS = ['kube-apiserver-arg', 'kube-apiserver-arg+']

/**
 * Reads the kube-apiserver arguments in the config.yaml of k3s or RKE2. The result is always marked as incomplete,
 * because other files, the command line and the RKE2 profile can add arguments.
 */
export function readK3sApiServer(root: MappingNode, path: Path): ApiServer | undefined {
  const config = createReader(root, path)
  const keys = K3S_KEYS.filter(key => config.given(key))
  if (keys[0] === undefined) return undefined
  const serverArguments = keys.flatMap(key =>
    deref(fieldsOf(root).get(key)?.value)?.type === 'sequence'
      ? config.texts(key).map((text, i) => readK3sArgument(text, [...path, key, i]))
      : readK3sArgument(config.text(key), [...path, key]),
  )
  const isRepeated = root.entries.filter(({ key }) => key.type === 'scalar' && key.text === K3S_KEYS[0]).length > 1
  const server = createServerOnNode([...rke2Policy(config), ...serverArguments], [...path, keys[0]], true)
  return { ...server, repeated: isRepeated ? [[...path, keys[0]]] : [] }
}

/** RKE2 has its own key for this flag, and mounts the file. */
function rke2Policy(config: StructReader): Argument[] {
  const key = 'audit-policy-file'
  const path = [...config.path, key]
  const withValue: Argument['withValue'] = value => ({ op: 'set', path, value })
  return config.text(key) === '' ? [] : [{ text: `--${key}=${config.text(key)}`, path, withValue }]
}

/**
 * Normalizes a k3s argument to "--name=value". The dashes are optional, and a missing value means true. "name+=" and
 * "name-=" extend a default.
 */
function readK3sArgument(written: string, path: Path): Argument {
  const [name = '', ...value] = written.split('=')
  return {
    text: `--${name.replace(/^-+|[+-]$/g, '')}=${value.length > 0 ? value.join('=') : 'true'}`,
    path,
    withValue: value => ({ op: 'set', path, value: `${name}=${value}` }),
  }
}

/**
 * Maps lowercased kops fields to flags. The fields are the flags in camel case, except for the plural in
 * auditLogMaxBackups.
 */
const KOPS_FLAGS = new Map(
  Object.keys(AUDIT_FLAGS).map(name => [name.replaceAll('-', '').replace('backup', 'backups'), name]),
)

/** spec.kubeAPIServer of a Cluster of kops; undefined if it has no field for auditing. */
export function readKopsApiServer(root: MappingNode, path: Path): ApiServer | undefined {
  const fields = deref(nodeAt(root, ['spec', 'kubeAPIServer']))
  if (fields?.type !== 'mapping') return undefined
  const server = createReader(fields, [...path, 'spec', 'kubeAPIServer'])
  const words = fieldsOf(fields).all.flatMap(({ key }) => readKopsField(server, key))
  const hasUnknownValues = words.some(({ text }) => text.endsWith('='))
  return words.length === 0 ? undefined : createServerOnNode(words, server.path, fields.open || hasUnknownValues)
}

function readKopsField(server: StructReader, key: string): Argument[] {
  const name = KOPS_FLAGS.get(key.toLowerCase())
  if (name === undefined || !server.given(key)) return []
  const path = [...server.path, key]
  const withValue: Argument['withValue'] = text => ({
    op: 'set',
    path,
    value: /^\d+$/.test(text) ? Number(text) : text,
  })
  return [{ text: `--${name}=${server.text(key)}`, path, withValue }]
}
