import type { TestProject } from 'vitest/node'
import { command } from '../../scripts/install/command.ts'
import { root } from '../../scripts/paths.ts'
import { compileEngine } from './compiled-engine.ts'

/** The engine imports validators that are generated from its schemas. */
export default async function setup(project: TestProject): Promise<void> {
  project.onTestsRerun(compileValidators)
  await compileValidators()
  if (!project.vitest.config.watch) await compileEngine()
}

async function compileValidators(): Promise<void> {
  await command(process.execPath, ['--import', 'tsx', 'scripts/compile-schemas.ts'], { cwd: root })
}
