import type { Minor } from '../../../kubernetes/version.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { defaultOfFlag, findFlagDefinition } from './flags.ts'
import type { Kubeconfig } from './kubeconfig.ts'
import type { ApiServer, Mount } from './model.ts'
import type { Flags, GivenFlag } from './read-flags.ts'

/** A kube-apiserver with its flags for auditing. */
export interface ServerContext {
  server: ApiServer
  flags: Flags
  /**
   * Set if the object is a webhook kubeconfig instead of a server. `folder` is the file's directory in the container.
   */
  webhook?: Kubeconfig & { usedBy: ServerContext; folder: string }
}

/** Log paths that are not files, and what happens to the events. */
export const STREAMS: ReadonlyMap<string, string> = new Map([
  ['-', 'written to standard output'],
  ['/dev/stdout', 'written to standard output'],
  ['/dev/stderr', 'written to standard error'],
  ['/dev/null', 'discarded in /dev/null'],
])

/** Maps each backend's flag prefix to the flag that enables the backend. */
export const BACKENDS = { 'audit-log-': 'audit-log-path', 'audit-webhook-': 'audit-webhook-config-file' }

/**
 * Detects a quoted path or a URL. No shell is involved that would strip the quotes, and kube-apiserver does not
 * download files.
 */
export function findPathMistake(text: string): 'quotes' | 'url' | undefined {
  if (/^["'“‘]/.test(text)) return 'quotes'
  return /^https?:\/\//.test(text) ? 'url' : undefined
}

/**
 * Returns the flag with its value resolved to an absolute path. Undefined if the flag is unset, is not a file path, or
 * cannot be resolved.
 */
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

/** Checks whether a flag has a non-empty value; "" disables a backend. */
export const isServerFlagSet = ({ flags }: ServerContext, name: string): boolean =>
  (flags.given.get(name)?.text ?? '') !== ''

/** The value of a flag, or its default. */
export function flagValueOrDefault({ flags }: ServerContext, name: string, version: Minor): string {
  const definition = findFlagDefinition(name)
  return flags.given.get(name)?.text ?? (definition ? defaultOfFlag(definition, version) : '')
}

/** Finds the mount that contains a container path. The longest mount path wins. */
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

/**
 * Checks whether the path treats a mounted file as a folder. As a heuristic, an untyped mount counts as a file if the
 * path on the node would repeat the file name, as in policy.yaml/policy.yaml.
 */
export const isBelowMountedFile = (path: string, mount: Mount): boolean =>
  !isExactMountPath(path, mount) &&
  (mount.source === 'file' || (mount.source === 'any' && /\/([^/]+\.[^/]+)\/\1$/.test(pathOnNode(path, mount) ?? '')))

export const isWithinFolder = (path: string, folder: string): boolean =>
  `${trimTrailingSlashes(path)}/`.startsWith(`${trimTrailingSlashes(folder)}/`)

export const trimTrailingSlashes = (path: string): string => path.replace(/\/+$/, '')
