import { cpSync } from 'node:fs'
import { basename, join } from 'node:path'
import { runTests } from '@vscode/test-electron'
import { quoteOnWindows } from '../../../scripts/install/executables.ts'
import { buildHeadlessOptions } from './headless/launcher.ts'
import type { Editor } from './install/editor.ts'
import { bundleSuite } from './suite/bundle.ts'
import { copyWorkspace, type Place } from './workspace-copy.ts'

export interface HostRun {
  readonly editor: Editor
  /** Absolute path of the extension's folder, the one with its package.json, already built. */
  readonly extension: string
  /** Absolute paths of the folders of other extensions that are installed. */
  readonly others?: readonly string[]
  /** Absolute path of the suite: a TypeScript file of `describe` and `it` imported from `mocha`. */
  readonly suite: string
  /** Absolute path of the folder or .code-workspace file that is copied and opened. */
  readonly folder?: string
}

/**
 * Runs a suite inside VS Code's extension host in Node, next to the extension, with the whole `vscode` API.
 * Rejects if a test of it fails or it has none. Lines of the suite go to standard output.
 */
export async function runInHost({ editor, extension, others = [], suite, folder }: HostRun): Promise<void> {
  const place = copyWorkspace(folder)
  for (const other of others) cpSync(other, join(place.data, 'extensions', basename(other)), { recursive: true })
  const extensionTestsPath = await bundleSuite({ suite, host: 'node', into: place.logs })
  try {
    await runTests({
      ...('executable' in editor ? { vscodeExecutablePath: editor.executable } : buildHeadlessOptions(editor)),
      extensionDevelopmentPath: quoteOnWindows(extension),
      extensionTestsPath: quoteOnWindows(extensionTestsPath),
      launchArgs: buildLaunchArgs(place),
    })
  } catch (error) {
    throw new Error(`the suite failed in VS Code ${editor.version}; logs in ${place.logs}`, { cause: error })
  }
  place.remove()
}

const buildLaunchArgs = ({ open, data, logs }: Place): string[] => [
  ...(open ? [quoteOnWindows(open)] : []),
  `--user-data-dir=${quoteOnWindows(data)}`,
  `--extensions-dir=${quoteOnWindows(join(data, 'extensions'))}`,
  `--logsPath=${quoteOnWindows(logs)}`,
]
