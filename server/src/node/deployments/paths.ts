import { realpathSync } from 'node:fs'
import { isAbsolute, join, resolve } from 'node:path'
import type { Deployment } from '../../config/deployments.ts'
import { systemReason } from '../files/read-file.ts'
import { RenderError } from './run-tool.ts'

/** Absolute, so that no program takes it for an option, or for a name on a server. */
export function realPath(path: string, cwd: string): string {
  try {
    return realpathSync(resolve(cwd, path))
  } catch (error) {
    throw new RenderError(`${path} cannot be read: ${systemReason(error)}.`)
  }
}

/** A deployment whose paths are relative to a folder. */
export function inFolder(folder: string, deployment: Deployment): Deployment {
  const { kustomize, helm, values } = deployment
  const place = (path: string): string => (isAbsolute(path) ? path : join(folder, path))
  return {
    ...deployment,
    ...(kustomize !== undefined && { kustomize: place(kustomize) }),
    ...(helm !== undefined && { helm: place(helm) }),
    ...(values && { values: values.map(place) }),
  }
}
