import type { TestProject } from 'vitest/node'
import { command } from '../../scripts/install/command.ts'
import { root } from '../../scripts/paths.ts'

/** The engine imports validators that are generated from its schemas. */
export default async function setup(project: TestProject): Promise<void> {
  const compile = async () =>
    void (await command(process.execPath, ['--import', 'tsx', 'scripts/compile-schemas.ts'], { cwd: root }))
  project.onTestsRerun(compile)
  await compile()
}
