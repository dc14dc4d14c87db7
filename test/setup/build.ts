import type { TestProject } from 'vitest/node'
import { command } from '../../scripts/install/command.ts'
import { root } from '../../scripts/paths.ts'
import { isStale, listSources } from './stale.ts'

/** Each build writes these files. The last one is only written if the build succeeds. */
const OUTPUTS = ['server/dist/cli.cjs', 'client/dist/main.js', 'server/THIRD_PARTY_NOTICES.txt']

/** Builds the programs if their sources have changed, so that a test that is started alone does not run old code. */
export default async function setup(project: TestProject): Promise<void> {
  project.onTestsRerun(buildIfChanged)
  await buildIfChanged()
}

async function buildIfChanged(): Promise<void> {
  const sources = ['client/src', 'server/src', 'scripts'].flatMap(listSources)
  if (isStale(OUTPUTS, ['esbuild.mjs', 'package.json', 'package-lock.json', ...sources]))
    await command(process.execPath, ['esbuild.mjs'], { cwd: root })
}
