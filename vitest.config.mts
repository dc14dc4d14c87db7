/** One project for each suite. A file's name or folder decides its suite; CONTRIBUTING.md says which command runs which. */

import { readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config'
import { root } from './scripts/paths.ts'
import { findSuite, listTestFiles, type Suite } from './scripts/select-tests.ts'
import { newestVersion, oldestVersion } from './scripts/vscode/versions.ts'
import { FIXED_AMOUNT, THOROUGH_AMOUNT } from './test/setup/amounts.ts'
import { COMPILED_FILE, useCompiledEngine } from './test/setup/compiled-engine.ts'
import { UNSUPPORTED_TESTS } from './test/setup/posix-tests.ts'

/** The projects that run files of other suites again, under other conditions. */
type Repetition = 'nightly-random' | 'nightly-oldest-vscode'

type ProjectOptions = NonNullable<TestProjectInlineConfiguration['test']>

/** The editor tests that also run in the oldest supported VS Code. */
const FOR_OLDEST_VSCODE =
  'test/editor/{explain-match,expectations.nightly,problems,in-host,last-commit.nightly,web-host}.test.ts'

const SLOW_FILES = 'test/**/*.slow.test.ts'
const NIGHTLY_FILES = 'test/**/*.nightly.test.ts'

const WITH_PROGRAMS: ProjectOptions = { globalSetup: 'test/setup/build.ts' }
const WITH_VSCODE: ProjectOptions = { globalSetup: ['test/setup/build.ts', 'test/setup/vscode.ts'] }

const THOROUGH: ProjectOptions = {
  ...WITH_PROGRAMS,
  // Large inputs leave much in memory, so each file has its own process.
  isolate: true,
  testTimeout: 1_200_000,
  provide: THOROUGH_AMOUNT,
}

/** Lists the tests of `.ci/run` that have random inputs, or inputs at the limits. They run again, with more of both. */
const listRandomTests = (): string[] =>
  listTestFiles()
    .filter(path => ['quick', 'slow', 'cluster'].includes(findSuite(path)))
    .filter(path => /\/amount\.ts'|'fast-check'/.test(readFileSync(join(root, path), 'utf8')))

/** The files of a project share their processes, so that each process loads the engine only once. */
const project = (name: Suite | Repetition, options: ProjectOptions): TestProjectInlineConfiguration => ({
  plugins: [useCompiledEngine()],
  test: {
    server: { deps: { external: [COMPILED_FILE] } },
    name,
    isolate: false,
    // The engine makes many short-lived objects. With the default of 16 MB, collecting them takes much of the time.
    execArgv: ['--max-semi-space-size=128'],
    unstubEnvs: true,
    testTimeout: 600_000,
    hookTimeout: 600_000,
    setupFiles: ['test/setup/seed.ts', 'test/setup/restore-environment.ts'],
    // Commands that run in the process must not see the developer's settings of Git. Git for Windows also knows /dev/null.
    // The variable CI changes what `diff --fail-on` does, so only the tests of that behavior set it.
    env: { GIT_CONFIG_GLOBAL: '/dev/null', GIT_CONFIG_NOSYSTEM: '1', CI: '' },
    ...options,
    exclude: [...UNSUPPORTED_TESTS, ...(options.exclude ?? [])],
    provide: { ...FIXED_AMOUNT, vscodeVersion: newestVersion, ...options.provide },
  },
})

export default defineConfig({
  test: {
    globalSetup: ['test/setup/engine.ts', 'test/setup/cache.ts'],
    maxWorkers: availableParallelism(),
    reporters: ['default', './test/setup/summary.ts'],
    slowTestThreshold: 5_000,
    hideSkippedTests: true,
    coverage: {
      include: ['{server,client}/src/**/*.ts'],
      // The two entry points import modules that only exist for browsers, so Vitest cannot transform them.
      exclude: ['server/src/generated/**', 'server/src/main.ts', 'client/src/main.web.ts'],
      reporter: ['html', 'text-summary'],
      reportOnFailure: true,
    },
    projects: [
      project('quick', {
        include: ['test/**/*.test.ts'],
        exclude: [SLOW_FILES, NIGHTLY_FILES, 'test/{smoke,editor,cluster}/**'],
      }),
      project('smoke', { ...WITH_PROGRAMS, include: ['test/smoke/*.test.ts'], exclude: [SLOW_FILES, NIGHTLY_FILES] }),
      project('slow', { ...WITH_PROGRAMS, include: [SLOW_FILES] }),
      project('editor', { ...WITH_VSCODE, include: ['test/editor/*.test.ts'], exclude: [NIGHTLY_FILES] }),
      project('cluster', { ...WITH_PROGRAMS, include: ['test/cluster/**/*.test.ts'], exclude: [NIGHTLY_FILES] }),
      project('nightly', { ...THOROUGH, include: [NIGHTLY_FILES], exclude: ['test/editor/**'] }),
      project('nightly-random', { ...THOROUGH, include: listRandomTests() }),
      // A tour waits for the editor, so it must not share the machine with large inputs.
      project('nightly-editor', {
        ...WITH_VSCODE,
        include: ['test/editor/*.nightly.test.ts'],
        sequence: { groupOrder: 1 },
      }),
      project('nightly-oldest-vscode', {
        ...WITH_VSCODE,
        include: [FOR_OLDEST_VSCODE],
        sequence: { groupOrder: 2 },
        provide: { vscodeVersion: oldestVersion },
      }),
    ],
  },
})
