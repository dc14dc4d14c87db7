import { inject } from 'vitest'
import { type VsCode, type WindowOptions, withWindow } from './vscode/window.ts'

/** Runs a test in a new window of the VS Code that all tests share (test/setup/vscode.ts). */
export const inWindow = (options: WindowOptions, test: (code: VsCode) => Promise<void>): Promise<void> =>
  withWindow(inject('vscode'), options, test)
