import { existsSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { pathToFileURL } from 'node:url'
import { createWorkTreeFinder, isLink } from '../../node/files/boundary.ts'
import { createConfigFinder } from '../../node/files/configuration.ts'
import type { Environment } from '../files/environment.ts'
import { uriNextTo } from '../files/file-kinds.ts'
import { nodeClusters } from './node-clusters.ts'
import { createWorkspacePathCheck, nodeFiles, pathOfFileUri, tryRealPath } from './node-files.ts'

/**
 * Creates the environment of a server that runs in Node. `script` is the file that started it. `report` gets a sentence
 * about each configuration file that cannot be read.
 */
export function createNodeEnvironment(
  script: string | undefined,
  report: (problem: string) => void = () => {},
): Environment {
  let checkPath = createWorkspacePathCheck([])
  const createFinder = () => createConfigFinder(process.cwd(), report, (path, origin) => checkPath(path, origin))
  let findConfigFile = createFinder()
  const docsBase = script === undefined ? undefined : findDocsBase(script)
  const configurationFor: Environment['configurationFor'] = uri => {
    const file = toLocalFile(uri)
    const configFile = file && findConfigFile(file)
    if (!file || !configFile) return undefined
    return {
      uri: uriNextTo(uri, relative(dirname(file.path), configFile.uri)),
      config: configFile.config,
      ignores: () => configFile.ignores(file),
      whyOutside(namedUri) {
        const path = toLocalFile(namedUri)?.path
        return path === undefined ? 'it is not a file' : configFile.checkPath(path)?.message
      },
    }
  }
  return {
    configurationFor,
    findRepository(uri) {
      const file = toLocalFile(uri)
      const root = file && createWorkTreeFinder()(file.path)
      return root && uriNextTo(uri, relative(dirname(file.path), root))
    },
    isSafeToWrite(uri) {
      const path = pathOfFileUri(uri)
      // The target of a broken link can be anywhere, and writing creates it.
      return path === undefined || (!checkPath(path) && (existsSync(path) || !isLink(path)))
    },
    files: {
      list: nodeFiles.list,
      async read(uri) {
        const file = toLocalFile(uri)
        const outsideError = file && checkPath(file.path)
        if (outsideError) throw outsideError
        return nodeFiles.read(uri)
      },
    },
    setFolders(folders) {
      checkPath = createWorkspacePathCheck(folders.flatMap(uri => toLocalFile(uri)?.path ?? []))
    },
    clusters: nodeClusters,
    forgetConfigurations() {
      findConfigFile = createFinder()
    },
    ...(docsBase !== undefined && { docsBase }),
  }
}

/** Returns undefined for a URI that is not in the file system, such as that of an untitled file. */
function toLocalFile(uri: string): { uri: string; path: string } | undefined {
  const path = pathOfFileUri(uri)
  return path === undefined ? undefined : { uri, path }
}

/** Finds the folder with docs/rules. Its distance from the script differs in the npm package, the extension and a clone. */
function findDocsBase(script: string): string | undefined {
  const realScript = tryRealPath(script)
  if (realScript === undefined) return undefined
  const root = ['..', '../..', '../../..', '../../../..']
    .map(up => join(dirname(realScript), up))
    .find(folder => existsSync(join(folder, 'docs', 'rules')))
  return root === undefined ? undefined : pathToFileURL(root).href
}
