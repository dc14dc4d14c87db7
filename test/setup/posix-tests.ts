/** Test files that need `sh`, symbolic links, named pipes or file modes, which an ordinary user does not have on Windows. */
const POSIX_TESTS = [
  'test/smoke/process.test.ts',
  'test/lsp/{boundary,node-files,unread-files.slow}.test.ts',
  'test/unit/cli/{boundary,changed-paths.slow,chart-files,exclude,kustomize-files,unread-changes.slow}.test.ts',
  'test/unit/download/{download,repository.slow}.test.ts',
  'test/unit/{scripts/open-tab,repository/security.slow}.test.ts',
]

export const IS_WINDOWS = process.platform === 'win32'

/** The test files that `npm test` does not run on this system. */
export const UNSUPPORTED_TESTS = IS_WINDOWS ? POSIX_TESTS : []

export const POSIX_ADVICE = 'Needs Linux or macOS. On Windows, run "npm test" in WSL.'
