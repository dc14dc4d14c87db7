import { downloadAndUnzipVSCode } from '@vscode/test-electron'
import type { TestContext } from 'vitest'
import type { Version } from '../../../../scripts/vscode/versions.ts'
import { cache } from '../paths.ts'
import { type Installation, installVsCode } from './vscode.ts'

/** VS Code for the desktop, downloaded from its site. */
interface Desktop {
  readonly version: string
  readonly executable: string
}

export type Editor = Installation | Desktop

/** The oldest VS Code that package.json supports. */
const DESKTOP_VERSION = '1.103.2'

/**
 * Returns VS Code's server with an installed browser, or else VS Code for the desktop. If neither is available, skips the
 * test with the reasons. With WHICHRULE_TEST_EDITOR=required, the test fails instead.
 */
export async function findEditor(version: Version, { skip }: Pick<TestContext, 'skip'>): Promise<Editor> {
  const reasons: string[] = []
  for (const install of [() => installVsCode(version), installDesktop]) {
    try {
      return await install()
    } catch (error) {
      reasons.push(error instanceof Error ? error.message : String(error))
    }
  }
  const message = ['No editor is available. Either of these is enough:', ...reasons].join('\n  - ')
  if (process.env.WHICHRULE_TEST_EDITOR === 'required') throw new Error(message)
  return skip(message)
}

async function installDesktop(): Promise<Desktop> {
  if (process.platform === 'linux' && !process.env.DISPLAY && !process.env.WAYLAND_DISPLAY)
    throw new Error('Provide a display for desktop VS Code, for example with "xvfb-run npm test".')
  try {
    const executable = await downloadAndUnzipVSCode({ version: DESKTOP_VERSION, cachePath: `${cache}/desktop` })
    return { version: DESKTOP_VERSION, executable }
  } catch (error) {
    throw new Error(`Allow the download of desktop VS Code, which failed: ${error}`, { cause: error })
  }
}
