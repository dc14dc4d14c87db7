import { pathToFileURL } from 'node:url'
import type { Server } from './server.ts'

interface WorkbenchPlace {
  /** Absolute path of the folder or .code-workspace file to open. Without it, the window is empty. */
  readonly folder?: string
  /** Passed to the workbench in the page's address, for instance `['openFile', uri]`. */
  readonly payload?: readonly (readonly [string, string])[]
}

/** The address of the workbench's page, with the connection token. */
export function workbenchUrl(
  server: Pick<Server, 'authority' | 'token'>,
  { folder, payload = [] }: WorkbenchPlace,
): string {
  const query = new URLSearchParams({ tkn: server.token })
  if (folder) query.set(folder.endsWith('.code-workspace') ? 'workspace' : 'folder', remoteUri(server, folder))
  else query.set('ew', 'true')
  if (payload.length > 0) query.set('payload', JSON.stringify(payload))
  return `http://${server.authority}/?${query}`
}

/** The URI by which the page names a file on the server's disk. */
export const remoteUri = ({ authority }: Pick<Server, 'authority'>, path: string): string =>
  `vscode-remote://${authority}${pathToFileURL(path).pathname}`
