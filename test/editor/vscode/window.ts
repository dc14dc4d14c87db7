import { copyFileSync, mkdirSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { chromium, type Page } from 'playwright-core'
import type { Version } from '../../../scripts/vscode/versions.ts'
import { remoteUri, workbenchUrl } from '../../../scripts/vscode/workbench-url.ts'
import { openPage, type PageSize } from './browser.ts'
import { codeIntelligence } from './gestures/code-intelligence.ts'
import { dialogs } from './gestures/dialogs.ts'
import { requestForm } from './gestures/form.ts'
import { menus } from './gestures/menus.ts'
import { pages } from './gestures/pages.ts'
import { quickInput } from './gestures/quick-input.ts'
import { languageStatus } from './gestures/status.ts'
import { textEditor } from './gestures/text.ts'
import { views } from './gestures/views.ts'
import { screenshots } from './paths.ts'
import type { VsCodeAddress } from './start.ts'
import { copyWorkspace } from './workspace-copy.ts'

export interface WindowOptions {
  /** Absolute path of the folder or .code-workspace file to copy and open. If omitted, the window is empty. */
  readonly folder?: string
  /** File to open at the start, by its path in the folder. */
  readonly file?: string
  /** Defaults to 1280 by 800. */
  readonly size?: PageSize
}

/** What a test does with a VS Code: gestures, and readings of what is on the screen. */
export type VsCode = ReturnType<typeof vsCode>

/**
 * Opens a window in a running VS Code, gives it to the test, and closes it whatever happens. Each window has its own copy of
 * the folder, extension host and history. User settings are shared, so a test that changes them needs its own VS Code.
 * If the test fails, a picture is taken and the logs are kept.
 *
 * Readings say what is there now: put them into `eventually(async () => assert…)`.
 *
 *     await withWindow(address, { folder, file: 'policy.yaml' }, async code => {
 *       await eventually(async () => assert.deepEqual((await code.lines())[1]?.squiggles, ['error']))
 *       await code.applyFix('metadata', 'Write Metadata')
 *       assert.match(await code.save('policy.yaml'), /level: Metadata/)
 *     })
 */
export async function withWindow(
  address: VsCodeAddress,
  { folder, file, size }: WindowOptions,
  test: (code: VsCode) => Promise<void>,
): Promise<void> {
  const place = copyWorkspace(folder)
  const browser = await chromium.connect(address.browser)
  const page = await openPage(browser, join(place.logs, 'workbench.log'), size)
  const code = vsCode(page, place.folder, address.version)
  try {
    const payload = file ? [['openFile', remoteUri(address, join(place.folder, file))] as const] : []
    await page.goto(workbenchUrl(address, { folder: place.open, payload }))
    await page
      .locator(file ? '.editor-instance .monaco-editor.focused .view-line' : '.monaco-workbench .statusbar')
      .first()
      .waitFor()
    await test(code)
  } catch (error) {
    const screenshotName = `failed-${basename(dirname(place.logs))}`
    await code.screenshot(screenshotName).catch(() => undefined)
    copyFileSync(address.log, join(place.logs, 'server.log'))
    const message = `failed in VS Code ${address.version}; logs in ${place.logs}, picture in ${screenshots}`
    throw new Error(message, { cause: error })
  } finally {
    // VS Code ends the extension host when its page is left, but not when the browser only disconnects.
    await page.goto('about:blank').catch(() => undefined)
    await browser.close()
  }
  place.remove()
}

const vsCode = (page: Page, folder: string, version: Version) => ({
  /** The window itself, for what has no gesture here. */
  page,
  /** The copy that is open. */
  folder,
  ...quickInput(page),
  ...textEditor(page, folder),
  ...codeIntelligence(page),
  ...views(page),
  ...pages(page),
  ...requestForm(page),
  ...menus(page),
  ...dialogs(page),
  ...languageStatus(page),
  /** Takes a picture: test/editor/screenshots/VERSION-NAME.png */
  screenshot: async (name: string): Promise<void> => {
    mkdirSync(screenshots, { recursive: true })
    await page.screenshot({ path: join(screenshots, `${version}-${name}.png`), animations: 'disabled' })
  },
})
