import { dirname, join, relative, resolve, sep } from 'node:path'
import type { Problem } from '../../api/problem.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { CONFIG_FILE, type Config } from '../../config/config.ts'
import { compileIgnoreList } from '../../config/ignore.ts'
import { readConfig } from '../../config/read-config.ts'
import { ruleIds } from '../../rules/index.ts'
import type { CheckPath, OutsideError } from './boundary.ts'
import { decodeText } from './decode.ts'
import { describeSystemError } from './read-file.ts'
import { DISK, type FileTree } from './tree.ts'

/** The input whose configuration is looked up: an absolute path, or undefined for standard input. */
interface Configured {
  path: string | undefined
}

/** A configuration file that was found. */
export interface ConfigFile {
  uri: string
  text: string
  config: Config
  problems: Problem[]
  /** False if the file has errors. Its `ignore` list may then be incomplete. */
  isComplete: boolean
  ignores(file: Configured): boolean
  /** Checks that a path in the configuration, absolute or relative to its folder, stays inside the repository. */
  checkPath(path: string): OutsideError | undefined
}

/**
 * Creates a cached lookup for the nearest .whichrule.yaml above a file. An unreadable configuration is reported, and
 * treated as empty.
 */
export function createConfigFinder(
  cwd: string,
  report: (problem: string) => void,
  checkPath: CheckPath,
  tree = DISK,
): (file: Configured) => ConfigFile | undefined {
  const configByFolder = new Map<string, ConfigFile | undefined>()
  const read = (path: string): ConfigFile | undefined => {
    const uri = () => withForwardSlashes(relative(cwd, path))
    const checkPathFromConfig = (referencedPath: string) =>
      checkPath(resolve(dirname(path), referencedPath), dirname(path))
    try {
      if (!tree.typeAt(path)) return undefined
      const outsideError = checkPathFromConfig(path)
      if (outsideError) throw outsideError
      return { ...readConfigFile(tree, path, uri()), checkPath: checkPathFromConfig }
    } catch (error) {
      report(`${uri()} cannot be read: ${describeSystemError(error)}.`)
      return {
        uri: uri(),
        text: '',
        config: {},
        problems: [],
        isComplete: false,
        ignores: () => false,
        checkPath: checkPathFromConfig,
      }
    }
  }
  const find = (folder: string): ConfigFile | undefined => {
    if (configByFolder.has(folder)) return configByFolder.get(folder)
    const parentFolder = dirname(folder)
    const configFile = read(join(folder, CONFIG_FILE)) ?? (parentFolder === folder ? undefined : find(parentFolder))
    configByFolder.set(folder, configFile)
    return configFile
  }
  return ({ path }) => find(path === undefined ? resolve(cwd) : dirname(path))
}

function readConfigFile(tree: FileTree, path: string, uri: string): Omit<ConfigFile, 'checkPath'> {
  const { text } = decodeText(tree.read(path, INPUT_LIMITS.smallFileBytes))
  const { config, problems } = readConfig({ uri, text }, ruleIds)
  const isIgnored = compileIgnoreList(config.ignore ?? [])
  const folder = dirname(path)
  return {
    uri,
    text,
    config,
    problems,
    isComplete: problems.every(({ rule }) => rule === 'config/newer-version'),
    ignores: file => file.path !== undefined && isIgnored(withForwardSlashes(relative(folder, file.path))),
  }
}

export const withForwardSlashes = (path: string): string => (sep === '/' ? path : path.replaceAll(sep, '/'))

/** Joins the parts of a file's `uri`. Unlike `posix.join`, it keeps the "//" of a network path on Windows. */
export const joinWithSlashes = (...parts: string[]): string => withForwardSlashes(join(...parts))
