/**
 * Stands in for desktop VS Code, so that `runTests` of @vscode/test-electron works without a display. It accepts the
 * arguments of `code`, and runs the suite in the extension host of VS Code's server, whose workbench is open in a
 * headless browser. The exit status is 0 only if the suite passes. launcher.ts sets its environment.
 */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { remoteUri, workbenchUrl } from '../../../../scripts/vscode/workbench-url.ts'
import { launchBrowser, openPage, runSuiteInPage } from '../browser.ts'
import type { Installation } from '../install/vscode.ts'
import { type Server, startServer } from '../server.ts'

// Options that only apply to the desktop, such as --no-sandbox, are ignored.
const { values, positionals } = parseArgs({ strict: false })

function readOption(name: string): string {
  const value = values[name]
  assert(typeof value === 'string', `--${name}=PATH is required.`)
  return value
}

function readInstallation(): Installation {
  const json = process.env.WHICHRULE_TEST_INSTALLATION
  assert(json, 'WHICHRULE_TEST_INSTALLATION is required.')
  return JSON.parse(json)
}

function buildSuiteUrl(server: Server): string {
  const names = ['extensionDevelopmentPath', 'extensionTestsPath']
  const payload = names.map(name => [name, remoteUri(server, readOption(name))] as const)
  return workbenchUrl(server, { folder: positionals[0], payload })
}

async function runInBrowser(installation: Installation, url: string, log: string): Promise<void> {
  const browser = await launchBrowser(installation)
  try {
    await runSuiteInPage(await openPage(browser, log), url)
  } finally {
    await browser.close()
  }
}

async function main(): Promise<void> {
  const installation = readInstallation()
  const [data, logs] = [readOption('user-data-dir'), readOption('logsPath')]
  const server = await startServer(installation, { data, log: join(logs, 'server.log'), suites: true })
  try {
    await runInBrowser(installation, buildSuiteUrl(server), join(logs, 'workbench.log'))
  } finally {
    await server.stop()
  }
}

main().catch(error => {
  console.error(error)
  process.exitCode = 1
})
