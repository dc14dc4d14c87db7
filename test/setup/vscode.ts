import type { TestProject } from 'vitest/node'
import type { Version } from '../../scripts/vscode/versions.ts'
import { startVsCode, type VsCodeAddress } from '../editor/vscode/start.ts'

declare module 'vitest' {
  interface ProvidedContext {
    vscodeVersion: Version
    vscode: VsCodeAddress
  }
}

/** Starts the VS Code in which the tests of a project open their windows. In watch mode, each run gets a new one. */
export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  let stop = await start(project)
  project.onTestsRerun(async files => {
    if (!files.some(file => file.project === project)) return
    await stop()
    stop = await start(project)
  })
  return () => stop()
}

async function start(project: TestProject): Promise<() => Promise<void>> {
  const { address, stop } = await startVsCode({ version: project.getProvidedContext().vscodeVersion })
  project.provide('vscode', address)
  return stop
}
