import type { Minor } from '../../kubernetes/version.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { defaultOfFlag, findFlagDefinition } from './flags.ts'
import type { Kubeconfig } from './kubeconfig.ts'
import type { ApiServer, Mount } from './model.ts'
import type { Flags, GivenFlag } from './read-flags.ts'

/** A kube-apiserver with its flags for auditing. */
export interface ServerContext {
  server: ApiServer
  flags: Flags
  /** If the object is not a server, but the kubeconfig of one: its content, and its folder in the container. */
  webhook?: Kubeconfig & { usedBy: ServerContext; folder: string }
}

/** Log paths that are not files, and what happens to the events. */
export const STREAMS: ReadonlyMap<string, string> = new Map([
  ['-', 'written to standard output'],
  ['/dev/stdout', 'written to standard output'],
  ['/dev/stderr', 'written to standard error'],
  ['/dev/null', 'discarded in /dev/null'],
])

/** The flag that switches each backend on, by the prefix of its other flags. */
export const BACKENDS = { 'audit-log-': 'audit-log-path', 'audit-webhook-': 'audit-webhook-config-file' }

/** No shell removes the quotes of a word, and kube-apiserver downloads nothing. */
export const findPathMistake = (text: string): 'quotes' | 'url' | undefined =>
  /^["'“‘]/.test(text) ? 'quotes' : /^https?:\/\//.test(text) ? 'url' : undefined

/** A flag with the absolute path of a file; undefined if it has none, or one that is not known. */
export function resolveFileFlag(
  { flags, server }: ServerContext,
  name: string,
): (GivenFlag & { value: string }) | undefined {
  const flag = flags.given.get(name)
  if (!flag?.text || hasPlaceholder(flag.text) || STREAMS.has(flag.text) || findPathMistake(flag.text)) return undefined
  if (flag.text.startsWith('/')) return { ...flag, value: flag.text }
  if (server.workingDir === undefined || flag.text.includes('..')) return undefined
  return { ...flag, value: `${trimTrailingSlashes(server.workingDir)}/${flag.text.replace(/^\.\//, '')}` }
}

/** Without a policy, kube-apiserver does not read the kubeconfig of the webhook. */
export const isFlagFileRead = (context: ServerContext, name: string): boolean =>
  name !== 'audit-webhook-config-file' || context.server.incomplete || isServerFlagSet(context, 'audit-policy-file')

/** Whether a flag is set to something; "" switches a backend off. */
export const isServerFlagSet = ({ flags }: ServerContext, name: string): boolean =>
  (flags.given.get(name)?.text ?? '') !== ''

/** The value of a flag, or its default. */
export function flagValueOrDefault({ flags }: ServerContext, name: string, version: Minor): string {
  const definition = findFlagDefinition(name)
  return flags.given.get(name)?.text ?? (definition ? defaultOfFlag(definition, version) : '')
}

/** The mount that a path of the container belongs to. Shorter paths are mounted first, so the longest one counts. */
export function findMountOfPath(path: string, { server }: ServerContext): Mount | undefined {
  const around = server.mounts.filter(({ mountPath }) => isWithinFolder(path, mountPath))
  return around.sort((a, b) => trimTrailingSlashes(b.mountPath).length - trimTrailingSlashes(a.mountPath).length)[0]
}

/** The path on the node of a file in the container; undefined if it is not from the node. */
export const pathOnNode = (path: string, { mountPath, hostPath }: Mount): string | undefined =>
  hostPath && trimTrailingSlashes(hostPath) + trimTrailingSlashes(path).slice(trimTrailingSlashes(mountPath).length)

/** Whether exactly this path is mounted, not only a folder that contains it. */
export const isExactMountPath = (path: string, { mountPath }: Mount): boolean =>
  trimTrailingSlashes(path) === trimTrailingSlashes(mountPath)

/** Whether the mount is a file, but the path needs a folder there. A source with the name of the file is that file. */
export const isBelowMountedFile = (path: string, mount: Mount): boolean =>
  !isExactMountPath(path, mount) &&
  (mount.source === 'file' || (mount.source === 'any' && /\/([^/]+\.[^/]+)\/\1$/.test(pathOnNode(path, mount) ?? '')))

export const isWithinFolder = (path: string, folder: string): boolean =>
  `${trimTrailingSlashes(path)}/`.startsWith(`${trimTrailingSlashes(folder)}/`)

export const trimTrailingSlashes = (path: string): string => path.replace(/\/+$/, '')
