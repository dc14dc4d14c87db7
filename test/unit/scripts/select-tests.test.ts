import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { root } from '../../../scripts/paths.ts'
import { findSuite, listTestFiles, selectTests } from '../../../scripts/select-tests.ts'
import { IS_WINDOWS, POSIX_ADVICE } from '../../setup/posix-tests.ts'

const SLOW_TEST = 'test/unit/rbac/election.slow.test.ts'

/** Asks Vitest for the files of these projects. A file is listed once for each project that has it. */
function listFilesOf(projects: readonly string[]): string[] {
  const args = ['node_modules/vitest/vitest.mjs', 'list', '--filesOnly', ...projects.map(name => `--project=${name}`)]
  return execFileSync(process.execPath, args, { cwd: root, encoding: 'utf8' }).match(/test\/\S+\.test\.ts/g) ?? []
}

test('a path reaches each file exactly once, unless it needs a cluster', ({ skip }) => {
  skip(IS_WINDOWS, POSIX_ADVICE)
  const expected = listTestFiles().filter(file => findSuite(file) !== 'cluster')
  expect(listFilesOf(selectTests(['test/']).projects).sort()).toEqual(expected.sort())
})

/** Lists the files that an npm script runs. */
function listFilesOfScript(name: string): string[] {
  const command: string = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).scripts[name]
  const project = /--project "?([^"]+)/.exec(command)?.[1]
  return listFilesOf(project === undefined ? selectTests([]).projects : [project])
}

test('.ci/run and test:nightly together run all files', ({ skip }) => {
  skip(IS_WINDOWS, POSIX_ADVICE)
  const scripts = /^for script in (.*); do$/m.exec(readFileSync(join(root, '.ci/run'), 'utf8'))?.[1]?.split(' ') ?? []
  const files = new Set([...scripts, 'test:nightly'].flatMap(listFilesOfScript))
  expect([...files].sort()).toEqual(listTestFiles().sort())
})

test('without a path, only the short suites run', () => {
  expect(selectTests([])).toEqual({ projects: ['quick', 'smoke'], notes: [] })
})

test('a path can be partial, relative or absolute, and can have a line number', () => {
  for (const path of ['rbac/Election', `./${SLOW_TEST}`, join(root, SLOW_TEST), `${SLOW_TEST}:12`])
    expect(selectTests([path])).toEqual({ projects: expect.arrayContaining(['slow']), notes: [] })
})

test('the command for matching cluster tests is printed', () => {
  const notes = [expect.stringContaining('npm run test:cluster -- cluster/rbac')]
  expect(selectTests(['cluster/rbac'])).toEqual({ projects: [], notes })
  expect(selectTests(['cluster/rbac', SLOW_TEST])).toEqual({ projects: expect.arrayContaining(['slow']), notes })
})

test('a path without a file is named', () => {
  expect(selectTests(['unit/rabc'])).toEqual({ projects: [], notes: ['No test file has "unit/rabc" in its path.'] })
})
