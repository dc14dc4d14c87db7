import { spawn } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'

const OPENERS: Partial<Record<NodeJS.Platform, string[]>> = {
  darwin: ['open'],
  win32: ['rundll32', 'url.dll,FileProtocolHandler'],
}

/**
 * Opens an address in the default browser, through a private redirect page in `folder`. The address has the connection
 * token, and other users can see the arguments of a process.
 */
export function openTab(address: string, folder: string): void {
  const page = join(folder, 'open.html')
  writeFileSync(page, `<meta http-equiv="refresh" content="0; url=${address.replaceAll('&', '&amp;')}">\n`, {
    mode: 0o600,
  })
  const [program = 'xdg-open', ...args] = OPENERS[process.platform] ?? []
  spawn(program, [...args, page], { stdio: 'ignore', detached: true })
    .on('error', () => console.log('Open this address in your browser.'))
    .unref()
}
