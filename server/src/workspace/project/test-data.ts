/** Recognizes tests, examples and documentation by their paths. Go and Semgrep use folder names in the same way. */

import { isInsideFolder, listAncestorFolders, listPathPrefixes, toFolderPrefix } from '../files/paths.ts'

export interface TestDataSettings {
  /** The path of the repository's root. Only folders below it count. Without it, nothing is test data. */
  repository?: string | undefined
  /** The paths that the user passed. */
  namedPaths?: readonly string[] | undefined
}

/**
 * Returns the outermost folder `testdata/`, `tests/` or top-level `test/` around a file, unless the user named that folder
 * or a path in it. Of all samples, only the manifests there belong to no cluster, because an example can be asked about.
 */
export function findTestFolder(path: string, { repository, namedPaths = [] }: TestDataSettings): string | undefined {
  if (repository === undefined || !path.includes('test')) return undefined
  const isTestFolder = (folder: string) =>
    folder === `${toFolderPrefix(repository)}test` ||
    (/(?:^|\/)(?:tests|testdata)$/.test(folder) && !isInsideFolder(repository, folder))
  const folder = listAncestorFolders(path).findLast(isTestFolder)
  if (folder === undefined) return undefined
  return namedPaths.some(named => isInsideFolder(named, folder) && isInsideFolder(path, named)) ? undefined : folder
}

const SAMPLE_STEPS = [
  /(?<![^/._@-])(?:examples?(?!\.(?:com|net|org)\b)|samples?|e2e|smoke|(?:unit)?tests|testdata|conftest)(?![^/._@-])/,
  /(?<![^/])docs?\//,
  /(?:(?<![^/])test_[^/]*|_test)\.py\b/,
  // A folder such as envs/test/ or shop-test/ is a real environment.
  /(?<![^/])(?<!\b(?:envs?|environments?|stages?|overlays|clusters|values)\/)(?:(?:[^/]*[_-])?(?:load|scale|perf|stress|unit|conformance)[_-])?test\//,
]

const SAMPLE_STEP = new RegExp(SAMPLE_STEPS.map(({ source }) => source).join('|'), 'gi')

/** A job such as deploy-and-smoke installs something before it tests that. */
const LATER_STEP = /[_-](?:and|then)[_-][^/@]*/g

/**
 * Whether a path says that its file, folder or job is only for a test, an example or the documentation. The folders that it shares
 * with `origin` do not count, and nor do those that the user has passed.
 */
export function isSamplePath(
  path: string,
  { repository = '', namedPaths = [] }: TestDataSettings,
  origin = repository,
): boolean {
  const passed = namedPaths.filter(named => isInsideFolder(path, named))
  const shared = listPathPrefixes(origin).filter(folder => isInsideFolder(path, folder))
  const start = Math.max(0, ...[...passed, ...shared].map(({ length }) => length))
  const counted = path.slice(0, start) + path.slice(start).replace(LATER_STEP, '')
  return [...counted.matchAll(SAMPLE_STEP)].some(({ index }) => index >= start)
}
