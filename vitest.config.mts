/** The groups of tests. CONTRIBUTING.md says which command runs which of them. */
import { readdirSync, readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config'
import { root } from './scripts/paths.ts'
import { newestVersion, oldestVersion } from './scripts/vscode/versions.ts'

/** They take long and rarely fail. */
const SLOW = [
  'test/{large-inputs,other-editors,site}/*.test.ts',
  'test/fuzz/random.test.ts',
  'test/cli/{action,installed}.test.ts',
  'test/unit/{notices,yaml/bounds,rbac/growth}.test.ts',
  'test/editor/{two-folders,web-host}.test.ts',
  'test/unit/**/{hostile*,sql-property}.test.ts',
]

/** They try a sample in the project "quick" or "built", and everything in "slow". */
const SAMPLED = readdirSync(join(root, 'test'), { recursive: true, encoding: 'utf8' })
  .map(name => `test/${name.replaceAll('\\', '/')}`)
  .filter(path => path.endsWith('.test.ts') && readFileSync(join(root, path), 'utf8').includes("/amount.ts'"))

/** One window for each kind of policy and each page. What they show is also tested over the protocol, and a window takes long. */
const TOURS =
  'test/editor/{allow,answer,audit-log,check-workspace,connection,deployment,diff,download,explain-match,find-error,label-permission,last-commit,mount,operator,overlay,page-width,permission,problems,reach,status,walkthrough}.test.ts'

/** They run the built command line, language server or package. */
const BUILT = [
  'test/cli/*.test.ts',
  'test/lsp/{long-answers,process,worker}.test.ts',
  'test/unit/client/package.test.ts',
]

const BUILD = 'test/setup/build.ts'

/** A busy machine loses a click or a key now and then, so a test in a window can run once more. */
const IN_VSCODE = { globalSetup: [BUILD, 'test/setup/vscode.ts'], retry: 1 }

/** The files of a project share their processes, so that each process loads the engine only once. */
const project = (name: string, options: TestProjectInlineConfiguration['test']): TestProjectInlineConfiguration => ({
  test: { name, isolate: false, unstubEnvs: true, testTimeout: 600_000, hookTimeout: 600_000, ...options },
})

export default defineConfig({
  test: {
    globalSetup: ['test/setup/validators.ts', 'test/setup/cache.ts'],
    maxWorkers: availableParallelism(),
    reporters: ['default', './test/setup/summary.ts'],
    slowTestThreshold: 5_000,
    projects: [
      project('quick', {
        include: ['test/{unit,lsp,fuzz}/**/*.test.ts'],
        exclude: [...SLOW, ...BUILT],
      }),
      project('built', { include: BUILT, exclude: SLOW, globalSetup: BUILD }),
      project('editor', {
        ...IN_VSCODE,
        include: ['test/editor/*.test.ts'],
        exclude: [...SLOW, TOURS],
        provide: { vscodeVersion: newestVersion },
      }),
      project('editor-tours', { ...IN_VSCODE, include: [TOURS], provide: { vscodeVersion: newestVersion } }),
      project('oldest-editor', {
        ...IN_VSCODE,
        include: ['test/editor/{explain-match,problems,in-host,last-commit,web-host}.test.ts'],
        provide: { vscodeVersion: oldestVersion },
      }),
      // Large inputs leave much in memory, so each file has its own process.
      project('slow', {
        include: [...SLOW, ...SAMPLED],
        globalSetup: BUILD,
        isolate: true,
        testTimeout: 1_200_000,
        provide: { vscodeVersion: newestVersion, isThorough: true },
      }),
      project('cluster', { include: ['test/cluster/**/*.test.ts'], globalSetup: BUILD }),
    ],
  },
})
