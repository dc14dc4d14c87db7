import { createWriteStream } from 'node:fs'
import { format } from 'node:util'
import { type Browser, chromium, type LaunchOptions, type Page } from 'playwright-core'
import type { Installation } from './install/vscode.ts'
import { isFailedLine, isSuiteLine } from './suite/lines.ts'

/**
 * Options for a headless Chromium that can only reach localhost. Its sandbox is disabled because it does not work in a
 * container.
 */
export const launchOptions = (installation: Pick<Installation, 'chromium'>): LaunchOptions => ({
  executablePath: installation.chromium,
  args: [
    ...['--no-sandbox', '--disable-gpu', '--disable-quic', '--disable-background-networking', '--disable-sync'],
    '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost',
  ],
})

export const launchBrowser = (installation: Pick<Installation, 'chromium'>): Promise<Browser> =>
  chromium.launch(launchOptions(installation))

/** Size of a page in pixels as CSS counts them, and how many of the picture's there are to one of those. */
export interface PageSize {
  readonly width: number
  readonly height: number
  readonly scale: number
}

const usual: PageSize = { width: 1280, height: 800, scale: 1 }

/** A page whose console goes to a file: errors of a web extension or of a language client show nowhere else. */
export async function openPage(browser: Browser, log: string, { scale, ...viewport } = usual): Promise<Page> {
  // Animations move what is about to be clicked, and drawing them without a GPU is slow.
  const page = await browser.newPage({ viewport, deviceScaleFactor: scale, reducedMotion: 'reduce' })
  page.setDefaultTimeout(60_000)
  const lines = createWriteStream(log)
  page.on('console', message => lines.write(`${message.type()} ${message.text()}\n`))
  page.on('pageerror', error => lines.write(`pageerror ${error.stack ?? error}\n`))
  page.on('response', response => {
    if (!response.ok()) lines.write(`response ${response.status()} ${response.url()}\n`)
  })
  page.on('close', () => lines.end())
  return page
}

/**
 * Opens a workbench whose URL names a suite, and waits for the suite to end. Rejects with the failed tests, if there are any.
 * VS Code reports console output and the exit status through the two `codeAutomation` functions of its window.
 * The suite's lines go to standard output, and the rest of the console goes to the page's log.
 */
export async function runSuiteInPage(page: Page, url: string): Promise<void> {
  const failures: string[] = []
  let timeout: NodeJS.Timeout | undefined
  const result = new Promise<number>((resolve, reject) => {
    timeout = setTimeout(() => reject(new Error('the suite did not end within 3 minutes')), 180_000)
    page.exposeFunction('codeAutomationExit', resolve).catch(reject)
  })
  await page.exposeFunction('codeAutomationLog', (_type: string, args: unknown[]) => {
    const line = format(...args)
    if (isSuiteLine(line)) console.log(line)
    if (isFailedLine(line)) failures.push(line)
  })
  try {
    await page.goto(url)
    const status = await result
    if (status !== 0) throw new Error([`the suite ended with status ${status}`, ...failures].join('\n'))
  } finally {
    clearTimeout(timeout)
  }
}
