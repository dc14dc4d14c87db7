/** The groups of tests. CONTRIBUTING.md says which command runs which of them. */

import { readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config'
import { root } from './scripts/paths.ts'
import { listTestFiles } from './scripts/select-tests.ts'
import { newestVersion, oldestVersion } from './scripts/vscode/versions.ts'
import { FIXED_AMOUNT, THOROUGH_AMOUNT } from './test/setup/amounts.ts'
import { COMPILED_FILE, useCompiledEngine } from './test/setup/compiled-engine.ts'
import { LONG_TESTS } from './test/setup/long-tests.ts'
import { UNSUPPORTED_TESTS } from './test/setup/posix-tests.ts'

/** They take long and rarely fail. */
const SLOW = [
  'test/{large-inputs,other-editors,site}/*.test.ts',
  'test/fuzz/random.test.ts',
  'test/lsp/long-answers.test.ts',
  'test/cli/{action,completion,hostile-cases,installed}.test.ts',
  'test/unit/{repository/license-notices,yaml/bounds,rbac/growth,helm/growth}.test.ts',
  'test/editor/{two-folders,web-host}.test.ts',
  'test/unit/**/{hostile*,sql-property}.test.ts',
]

/** They have random inputs, or tests at the limits. The projects "thorough" and "long-random" run them with more of both. */
const RANDOM = listTestFiles().filter(path => /\/amount\.ts'|'fast-check'/.test(readFileSync(join(root, path), 'utf8')))

const LONG_RANDOM = RANDOM.filter(path => LONG_TESTS.includes(path))

/** A run that includes `test:wide` can leave these out, because cases-without-prefilters.test.ts checks the same expectations. */
const REDUNDANT = process.env.WHICHRULE_TEST_CASES === 'wide' ? ['test/unit/cli/cases.test.ts'] : []

/** They run the built command line, language server or package. */
const BUILT = ['test/cli/*.test.ts', 'test/lsp/{process,worker}.test.ts', 'test/unit/client/package.test.ts']

/** Of these, `npm test` only runs those that show that the programs start, read their input and set their status. */
const STARTS = ['test/cli/{process,start,tour}.test.ts', 'test/lsp/worker.test.ts', 'test/unit/client/package.test.ts']

const SHORT_RUN_IN_VSCODE = 'test/editor/kinds.test.ts'

const BUILD = 'test/setup/build.ts'

const WITH_WINDOWS = [BUILD, 'test/setup/vscode.ts']

/** The files of a project share their processes, so that each process loads the engine only once. */
const project = (name: string, options: TestProjectInlineConfiguration['test']): TestProjectInlineConfiguration => ({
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

export default defineConfig({
  test: {
    globalSetup: ['test/setup/engine.ts', 'test/setup/cache.ts'],
    maxWorkers: availableParallelism(),
    reporters: ['default', './test/setup/summary.ts'],
    slowTestThreshold: 5_000,
    coverage: {
      include: ['{server,client}/src/**/*.ts'],
      // The two entry points import modules that only exist for browsers, so Vitest cannot transform them.
      exclude: ['server/src/generated/**', 'server/src/main.ts', 'client/src/main.web.ts'],
      reporter: ['html', 'text-summary'],
      reportOnFailure: true,
    },
    projects: [
      project('quick', {
        include: ['test/{unit,lsp,fuzz}/**/*.test.ts'],
        exclude: [...SLOW, ...BUILT, ...LONG_TESTS, ...REDUNDANT],
      }),
      project('long', { include: [...LONG_TESTS], exclude: RANDOM }),
      project('long-random', { include: LONG_RANDOM, globalSetup: BUILD, provide: THOROUGH_AMOUNT }),
      project('built', { include: STARTS, globalSetup: BUILD }),
      project('editor', { include: [SHORT_RUN_IN_VSCODE], globalSetup: BUILD }),
      project('shell', { include: BUILT, exclude: [...SLOW, ...STARTS], globalSetup: BUILD }),
      // One window for each kind of policy and each page. What they show is also tested over the protocol.
      project('editor-tours', {
        include: ['test/editor/*.test.ts'],
        exclude: [...SLOW, SHORT_RUN_IN_VSCODE],
        globalSetup: WITH_WINDOWS,
      }),
      project('oldest-editor', {
        include: ['test/editor/{explain-match,expectations,problems,in-host,last-commit,web-host}.test.ts'],
        globalSetup: WITH_WINDOWS,
        provide: { vscodeVersion: oldestVersion },
      }),
      project('thorough', {
        include: RANDOM,
        exclude: [...SLOW, ...LONG_RANDOM],
        globalSetup: BUILD,
        provide: THOROUGH_AMOUNT,
      }),
      // Large inputs leave much in memory, so each file has its own process.
      project('slow', {
        include: SLOW,
        globalSetup: BUILD,
        isolate: true,
        testTimeout: 1_200_000,
        provide: THOROUGH_AMOUNT,
      }),
      project('cluster', { include: ['test/cluster/**/*.test.ts'], globalSetup: BUILD }),
    ],
  },
})
