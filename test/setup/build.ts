import { readdirSync, statSync } from 'node:fs'
import type { TestProject } from 'vitest/node'
import { command } from '../../scripts/install/command.ts'
import { root } from '../../scripts/paths.ts'

/** Each build writes these files. The last one is only written if the build succeeds. */
const OUTPUTS = ['server/dist/cli.cjs', 'client/dist/main.js', 'server/THIRD_PARTY_NOTICES.txt']

/** Builds the programs if their sources have changed, so that a test that is started alone does not run old code. */
export default async function setup(project: TestProject): Promise<void> {
  project.onTestsRerun(buildIfChanged)
  await buildIfChanged()
}

async function buildIfChanged(): Promise<void> {
  const built = Math.min(...OUTPUTS.map(changedAt))
  if (listSources().some(path => changedAt(path) > built))
    await command(process.execPath, ['esbuild.mjs'], { cwd: root })
}

const changedAt = (path: string): number => statSync(`${root}/${path}`, { throwIfNoEntry: false })?.mtimeMs ?? 0

const listSources = (): string[] => [
  ...['esbuild.mjs', 'package.json', 'package-lock.json'],
  ...['client/src', 'server/src', 'scripts']
    .flatMap(folder => readdirSync(`${root}/${folder}`, { recursive: true }).map(path => `${folder}/${path}`))
    .filter(path => !path.includes('generated')),
]
