/**
 * Recognizes manifests that are only test data by their folder, such as testdata/ or tests/. Go and Semgrep use folder
 * names in the same way.
 */

import { isInsideFolder, listAncestorFolders, toFolderPrefix } from '../files/paths.ts'

export interface TestDataSettings {
  /** The path of the repository's root. Only folders below it count. Without it, nothing is test data. */
  repository?: string | undefined
  /** The paths that the user passed. */
  namedPaths?: readonly string[] | undefined
}

/**
 * Returns the outermost folder `testdata/`, `tests/` or top-level `test/` around a file, unless the user named that folder
 * or a path in it.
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

/** chart-testing looks for test values in ci/. */
export const isTestValuesFile = (path: string, settings: TestDataSettings): boolean =>
  /(?:^|\/)ci\/[^/]*$/.test(path) || findTestFolder(path, settings) !== undefined

/** A folder such as envs/test/ or shop-test/ is a real environment. */
const TEST_OR_EXAMPLE =
  /(?:^|[/._@-])(?:examples?|samples?|e2e|smoke|(?:unit)?tests|testdata|conftest)(?:$|[/._@-])|(?:(?:^|\/)test_[^/]*|_test)\.py\b|(?:^|(?<!\b(?:envs?|environments?|stages?))\/)(?:(?:[^/]*[_-])?(?:load|scale|perf|stress|unit|conformance)[_-])?test\//i

/** A job such as deploy-and-smoke installs something before it tests that. */
const LATER_STEP = /[_-](?:and|then)[_-][^/@]*/g

/** Whether the path of an installer, with the name of its job, says that it only installs for a test or an example. */
export function isInstallerOfTest(name: string, { repository = '', namedPaths = [] }: TestDataSettings): boolean {
  const folders = [repository, ...namedPaths].filter(folder => isInsideFolder(name, folder))
  return (
    folders.every(folder => TEST_OR_EXAMPLE.test(name.slice(toFolderPrefix(folder).length).replace(LATER_STEP, ''))) &&
    folders.length > 0
  )
}
