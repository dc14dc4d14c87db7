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

/** The editor tests that also run in the oldest supported VS Code. */
const FOR_OLDEST_VSCODE = 'test/editor/{explain-match,expectations,problems,in-host,last-commit,web-host}.test.ts'

const BUILD = 'test/setup/build.ts'

const SLOW_FILES = 'test/**/*.slow.test.ts'

/** Lists the quick tests that have random inputs, or inputs at the limits. `test:slow` runs them again, with more of both. */
const listRandomTests = (): string[] =>
  listTestFiles()
    .filter(path => findSuite(path) === 'quick')
    .filter(path => /\/amount\.ts'|'fast-check'/.test(readFileSync(join(root, path), 'utf8')))

/** The files of a project share their processes, so that each process loads the engine only once. */
const project = (name: Suite, options: TestProjectInlineConfiguration['test']): TestProjectInlineConfiguration => ({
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
    setupFiles: ['test/setup/seed.ts'],
    // Commands that run in the process must not see the developer's settings of Git. Git for Windows also knows /dev/null.
    env: { GIT_CONFIG_GLOBAL: '/dev/null', GIT_CONFIG_NOSYSTEM: '1' },
    ...options,
    exclude: [...UNSUPPORTED_TESTS, ...(options?.exclude ?? [])],
    provide: { ...FIXED_AMOUNT, vscodeVersion: newestVersion, ...options?.provide },
  },
})

export default defineConfig(({ mode }) => ({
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
      project('quick', { include: ['test/**/*.test.ts'], exclude: [SLOW_FILES, 'test/{smoke,editor,cluster}/**'] }),
      project('smoke', { include: ['test/smoke/*.test.ts'], exclude: [SLOW_FILES], globalSetup: BUILD }),
      project('slow', {
        include: [SLOW_FILES, ...(mode === 'thorough' ? listRandomTests() : [])],
        globalSetup: BUILD,
        // Large inputs leave much in memory, so each file has its own process.
        isolate: true,
        testTimeout: 1_200_000,
        provide: THOROUGH_AMOUNT,
      }),
      project('editor', {
        include: [mode === 'oldest' ? FOR_OLDEST_VSCODE : 'test/editor/*.test.ts'],
        globalSetup: [BUILD, 'test/setup/vscode.ts'],
        provide: { vscodeVersion: mode === 'oldest' ? oldestVersion : newestVersion },
      }),
      project('cluster', { include: ['test/cluster/**/*.test.ts'], globalSetup: BUILD }),
    ],
  },
}))
