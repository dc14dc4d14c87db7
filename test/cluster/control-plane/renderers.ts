import { delimiter, dirname } from 'node:path'
import { DEFAULT_MINOR } from '../settings.ts'
import { findProgram, minor } from './programs.ts'

/**
 * PATH with kubectl and Helm first. The projects in the tests need kustomize 5, which is part of kubectl 1.27 and later, so a
 * newer kubectl renders them for older servers.
 */
export async function pathWithRenderers(): Promise<string> {
  const programs = [await findProgram('kubectl', minor >= 27 ? minor : DEFAULT_MINOR), await findProgram('helm')]
  return [...programs.map(dirname), process.env.PATH].join(delimiter)
}
