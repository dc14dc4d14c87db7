import { homedir } from 'node:os'
import { posix, win32 } from 'node:path'

const MAC_APPS = ['Google Chrome', 'Microsoft Edge', 'Chromium']
const WINDOWS_FOLDERS = ['Google/Chrome', 'Microsoft/Edge', 'Chromium']

/** The names of the executables of Chromium, Chrome and Edge. On Ubuntu, chromium-browser may be a stub, so it is last. */
export const BROWSER_NAMES = [
  ...['chromium-headless-shell', 'google-chrome', 'google-chrome-stable', 'chrome', 'microsoft-edge', 'msedge'],
  ...['chromium', ...MAC_APPS, 'chromium-browser'],
]

/** The folders into which installers put these browsers, usually without adding them to PATH. */
export function listBrowserFolders({ platform, env }: Pick<NodeJS.Process, 'platform' | 'env'>): string[] {
  if (platform === 'darwin')
    return ['/', homedir()].flatMap(base =>
      MAC_APPS.map(app => posix.join(base, `Applications/${app}.app/Contents/MacOS`)),
    )
  if (platform === 'win32')
    return [env.PROGRAMFILES, env['PROGRAMFILES(X86)'], env.LOCALAPPDATA]
      .filter(base => base !== undefined)
      .flatMap(base => WINDOWS_FOLDERS.map(folder => win32.join(base, folder, 'Application')))
  return ['/opt/google/chrome', '/opt/microsoft/msedge', '/snap/bin']
}
