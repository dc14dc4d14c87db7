/**
 * A real VS Code for tests, on a machine that has npm and Chrome, Edge or Chromium. The first use of a version installs it (.cache).
 *
 * | to test                                             | use            |
 * | --- | --- |
 * | what a person sees and does, with the .vsix          | withWindow     |
 * | the extension against the `vscode` API               | runInHost      |
 * | the same in the web's extension host                 | runInWebHost   |
 *
 * In the extension host things are as on the desktop (documents are `file://`), except: `env.uiKind` is Web,
 * `env.remoteName` is set, the extension runs as a workspace extension, and Node is that of the server, not Electron's.
 */

export { eventually } from '../../support/eventually.ts'
export { repeatGesture } from './gestures/repeat.ts'
export type { DrawnLine } from './gestures/screen.ts'
export { findEditor } from './install/editor.ts'
export { type HostRun, runInHost } from './run-in-host.ts'
export { runInWebHost, type WebHostRun } from './run-in-web-host.ts'
export { startVsCode } from './start.ts'
export { type VsCode, withWindow } from './window.ts'
