import { existsSync, realpathSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { type CheckPath, createPathCheck, isPathWithin } from '../../node/files/boundary.ts'
import { createConfigFinder } from '../../node/files/configuration.ts'
import { DISK } from '../../node/files/tree.ts'
import type { Environment } from '../environment.ts'
import { uriNextTo } from '../files/file-kinds.ts'
import { nodeClusters } from './node-clusters.ts'
import { nodeFiles } from './node-files.ts'

/**
 * A process with a file system; `script` is the file that started it. `report` gets a sentence about each configuration
 * file that cannot be read.
 */
export function createNodeEnvironment(
  script: string | undefined,
  report: (problem: string) => void = () => {},
): Environment {
  let checkPath = checkInFolders([])
  const createFinder = () => createConfigFinder(process.cwd(), report, (path, origin) => checkPath(path, origin))
  let find = createFinder()
  const base = script === undefined ? undefined : docsBase(script)
  const configurationFor: Environment['configurationFor'] = uri => {
    const file = fileOf(uri)
    const configFile = file && find(file)
    if (!file || !configFile) return undefined
    return {
      uri: uriNextTo(uri, relative(dirname(file.path), configFile.uri)),
      config: configFile.config,
      ignores: () => configFile.ignores(file),
      whyOutside(named) {
        const path = fileOf(named)?.path
        return path === undefined ? 'it is not a file' : configFile.checkPath(path)?.message
      },
    }
  }
  return {
    configurationFor,
    files: {
      list: nodeFiles.list,
      async read(uri) {
        const file = fileOf(uri)
        const outside = file && checkPath(file.path)
        if (outside) throw outside
        return nodeFiles.read(uri)
      },
    },
    setFolders(folders) {
      checkPath = checkInFolders(folders.flatMap(uri => fileOf(uri)?.path ?? []))
    },
    clusters: nodeClusters,
    forgetConfigurations() {
      find = createFinder()
    },
    ...(base !== undefined && { docsBase: base }),
  }
}

/** The user has opened these folders, so a link that leads to one of them is not the repository's. */
function checkInFolders(folders: readonly string[]): CheckPath {
  const opened = folders.map(path => ({ path, real: quietly(() => realpathSync(path)) ?? path }))
  const inRealFolder = (path: string) => {
    const folder = opened.find(folder => isPathWithin(folder.path, path))
    return folder ? join(folder.real, relative(folder.path, path)) : path
  }
  const checkPath = createPathCheck(DISK, { named: opened.map(({ real }) => real) })
  return (path, origin) => checkPath(inRealFolder(path), origin && inRealFolder(origin))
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
  const root = ['..', '../../..', '../../../..']
    .map(up => join(folder, up))
    .find(folder => existsSync(join(folder, 'docs', 'rules')))
  return root === undefined ? undefined : pathToFileURL(root).href
}
