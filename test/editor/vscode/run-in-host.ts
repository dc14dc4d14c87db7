import { cpSync } from 'node:fs'
import { basename, join } from 'node:path'
import { runTests } from '@vscode/test-electron'
import { quoteOnWindows } from '../../../scripts/install/executables.ts'
import { remoteUri, workbenchUrl } from '../../../scripts/vscode/workbench-url.ts'
import { launchBrowser, openPage, runSuiteInPage } from './browser.ts'
import type { Desktop, Editor } from './install/editor.ts'
import type { Installation } from './install/vscode.ts'
import { startServer } from './server.ts'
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

/** The options by which VS Code gets the extension and the bundled suite. */
type TestPaths = Record<'extensionDevelopmentPath' | 'extensionTestsPath', string>

/**
 * Runs a suite inside VS Code's extension host in Node, next to the extension, with the whole `vscode` API.
 * Rejects if a test of it fails or it has none. Lines of the suite go to standard output.
 */
export async function runInHost({ editor, extension, others = [], suite, folder }: HostRun): Promise<void> {
  const place = copyWorkspace(folder)
  for (const other of others) cpSync(other, join(place.data, 'extensions', basename(other)), { recursive: true })
  const extensionTestsPath = await bundleSuite({ suite, host: 'node', into: place.logs })
  const paths = { extensionDevelopmentPath: extension, extensionTestsPath }
  try {
    if ('executable' in editor) await runOnDesktop(editor, place, paths)
    else await runInBrowser(editor, place, paths)
  } catch (error) {
    throw new Error(`the suite failed in VS Code ${editor.version}; logs in ${place.logs}`, { cause: error })
  }
  place.remove()
}

async function runOnDesktop({ executable }: Desktop, { open, data }: Place, paths: TestPaths): Promise<void> {
  await runTests({
    vscodeExecutablePath: executable,
    extensionDevelopmentPath: quoteOnWindows(paths.extensionDevelopmentPath),
    extensionTestsPath: quoteOnWindows(paths.extensionTestsPath),
    launchArgs: [
      ...(open ? [quoteOnWindows(open)] : []),
      `--user-data-dir=${quoteOnWindows(data)}`,
      `--extensions-dir=${quoteOnWindows(join(data, 'extensions'))}`,
    ],
  })
}

/** Runs the suite in the extension host of VS Code's server, whose workbench is open in a headless browser. */
async function runInBrowser(installation: Installation, { open, data, logs }: Place, paths: TestPaths): Promise<void> {
  const server = await startServer(installation, { data, log: join(logs, 'server.log'), suites: true })
  try {
    const browser = await launchBrowser(installation)
    const payload = Object.entries(paths).map(([name, path]) => [name, remoteUri(server, path)] as const)
    await openPage(browser, join(logs, 'workbench.log'))
      .then(page => runSuiteInPage(page, workbenchUrl(server, { folder: open, payload })))
      .finally(() => browser.close())
  } finally {
    await server.stop()
  }
}
