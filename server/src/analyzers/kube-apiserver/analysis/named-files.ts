import type { Minor } from '../../../kubernetes/version.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { isKubeconfig } from '../model/kubeconfig.ts'
import { readApiServerFlags } from '../model/read-flags.ts'
import { findMountOfPath, pathOnNode, resolveFileFlag, type ServerContext } from '../model/review.ts'
import { readApiServer } from '../model/server-of.ts'

export type FileFlag = 'audit-policy-file' | 'audit-webhook-config-file'

export function readServerContext(object: KubernetesObject): ServerContext | undefined {
  const server = readApiServer(object)
  return server && { server, flags: readApiServerFlags(server.arguments) }
}

/**
 * Finds the servers whose flag refers to the file at `uri`, or that set the flag and are defined in that file. Only
 * base names are compared, because paths on the node differ from paths in the repository. If several servers match, the
 * closest in the directory tree win.
 */
export function findServersUsingFile(
  uri: string,
  flag: FileFlag,
  objects: readonly KubernetesObject[],
): KubernetesObject[] {
  return nearestTo(
    uri,
    objects.filter(server => namesFile(server, flag, uri)),
  )
}

/**
 * Finds the kubeconfigs that the server's webhook flag may refer to. Only the closest count, because others with the
 * same name may belong to another webhook.
 */
export function findWebhookKubeconfigs(
  server: KubernetesObject,
  objects: readonly KubernetesObject[],
): KubernetesObject[] {
  const kubeconfigs = objects.filter(isKubeconfig)
  return nearestTo(
    server.uri,
    kubeconfigs.filter(({ uri }) => namesFile(server, 'audit-webhook-config-file', uri)),
  )
}

/**
 * Checks whether the server loads this file as its audit policy, regardless of the file's content. Besides having the
 * right name, the file must be next to the server's manifest or in a folder with the right name. Always false for
 * Cluster API and for volumes other than hostPath, where the content can come from another object.
 */
export function isPolicyFileOfServer(server: KubernetesObject, uri: string): boolean {
  const context = server.memo(readServerContext)
  const flag = context && resolveFileFlag(context, 'audit-policy-file')
  if (!flag || server.path.length > 0 || server.uri === uri || !findMountOfPath(flag.value, context)?.hostPath)
    return false
  const folder = server.uri.slice(0, -nameOf(server.uri).length)
  const endOf = (path: string) => path.split('/').slice(-2).join('/')
  const paths = server.memo(listFlagFilePaths)['audit-policy-file']
  return paths.some(path => uri === folder + nameOf(path) || endOf(uri) === endOf(path))
}

function namesFile(server: KubernetesObject, flag: FileFlag, uri: string): boolean {
  const names = server.memo(listFlagFilePaths)[flag].map(nameOf)
  return names.length > 0 && (server.uri === uri || names.includes(nameOf(uri)))
}

function nearestTo(uri: string, objects: readonly KubernetesObject[]): KubernetesObject[] {
  const nearest = objects.reduce((most, object) => Math.max(most, commonSteps(object.uri, uri)), 0)
  return objects.filter(object => commonSteps(object.uri, uri) === nearest)
}

/** The version of the servers that use an audit policy, if they agree. */
export function findServerVersion(uri: string, objects: readonly KubernetesObject[]): Minor | undefined {
  const [version, ...others] = new Set(
    findServersUsingFile(uri, 'audit-policy-file', objects).map(server => server.clusterVersion),
  )
  return others.length === 0 ? version : undefined
}

/**
 * Returns the paths under which each flag's file is known. They can differ between the container, the node and the host
 * of a kind cluster.
 */
export function listFlagFilePaths(object: KubernetesObject): Record<FileFlag, string[]> {
  const context = object.memo(readServerContext)
  const pathsOf = (flag: FileFlag): string[] => {
    const path = context && resolveFileFlag(context, flag)?.value
    if (!context || path === undefined) return []
    const mount = findMountOfPath(path, context)
    const nodePath = (mount && pathOnNode(path, mount)) ?? path
    const kindHostPath = context.server.nodeFiles?.find(({ containerPath }) => containerPath === nodePath)?.hostPath
    return kindHostPath === undefined ? [path, nodePath] : [kindHostPath]
  }
  return {
    'audit-policy-file': pathsOf('audit-policy-file'),
    'audit-webhook-config-file': pathsOf('audit-webhook-config-file'),
  }
}

const nameOf = (path: string): string => path.slice(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1)

function commonSteps(a: string, b: string): number {
  const steps = b.split('/')
  const differing = a.split('/').findIndex((step, i) => step !== steps[i])
  return differing < 0 ? steps.length : differing
}
