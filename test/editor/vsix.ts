import { existsSync } from 'node:fs'
import { command } from '../../scripts/install/command.ts'
import { root } from '../../scripts/paths.ts'

/** The path of the extension as users install it. The test files of a run use it one after another, so it is packaged once. */
export async function packedExtension(): Promise<string> {
  const folder = process.env.WHICHRULE_TEST_FOLDER
  const file = `${folder ?? root}/whichrule.vsix`
  if (!folder || !existsSync(file)) await command(process.execPath, ['scripts/package.mjs', file], { cwd: root })
  return file
}
