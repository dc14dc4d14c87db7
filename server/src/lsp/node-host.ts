import { existsSync, realpathSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { configurationFinder } from '../node/files/configuration.ts'
import type { Environment } from './environment.ts'
import { uriNextTo } from './file-kinds.ts'
import { nodeClusters } from './node-clusters.ts'
import { nodeFiles } from './node-files.ts'

/**
 * A process with a file system; `script` is the file that started it. `report` gets a sentence about each configuration
 * file that cannot be read.
 */
export function nodeHost(script: string | undefined, report: (problem: string) => void = () => {}): Environment {
  let find = configurationFinder(process.cwd(), report)
  const base = script === undefined ? undefined : docsBase(script)
  const configurationFor: Environment['configurationFor'] = uri => {
    const file = fileOf(uri)
    const found = file && find(file)
    if (!file || !found) return undefined
    return {
      uri: uriNextTo(uri, relative(dirname(file.path), found.uri)),
      config: found.config,
      ignores: () => found.ignores(file),
    }
  }
  return {
    configurationFor,
    files: nodeFiles,
    clusters: nodeClusters,
    forgetConfigurations() {
      find = configurationFinder(process.cwd(), report)
    },
    ...(base !== undefined && { docsBase: base }),
  }
}

function quietly<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch {
    return undefined
  }
}

/** Only files in a file system have folders above them. */
function fileOf(uri: string): { uri: string; path: string } | undefined {
  if (!uri.startsWith('file:')) return undefined
  const path = quietly(() => fileURLToPath(uri))
  return path === undefined ? undefined : { uri, path }
}

/** The rules' pages are in the package, or in the folder above it: the extension and the repository. */
function docsBase(script: string): string | undefined {
  const folder = quietly(() => dirname(realpathSync(script)))
  if (folder === undefined) return undefined
  const root = ['..', '../..', '../../..']
    .map(up => join(folder, up))
    .find(folder => existsSync(join(folder, 'docs', 'rules')))
  return root === undefined ? undefined : pathToFileURL(root).href
}
