import assert from 'node:assert/strict'
import { it } from 'mocha'
import { workspace } from 'vscode'
import { eventually } from '../../support/eventually.ts'
import { hoverText, inFolder, open, rangeOf } from './editor.ts'

/** How long both the language client and the extension wait before they send file events. */
const EVENT_DELAY_MS = 250

/** Stretches that delay, because a slow machine has pauses of 250 ms in any stream of events. Returns a function that undoes it. */
function stretchEventDelay(): () => void {
  const { setTimeout } = globalThis
  const stretched = (callback: () => void, ms: number, ...args: []) =>
    setTimeout(callback, ms === EVENT_DELAY_MS ? 10_000 : ms, ...args)
  Object.assign(globalThis, { setTimeout: stretched })
  return () => Object.assign(globalThis, { setTimeout })
}

const write = (path: string, text: string) => workspace.fs.writeFile(inFolder(path), new TextEncoder().encode(text))

it('a new file is read while a log grows', async () => {
  const document = await open('network/policy.yaml')
  // Unlike a question, a hover does not make the server look at the disk.
  const hover = () => hoverText(document.uri, rangeOf(document, 'podSelector').start)
  await eventually(async () => assert.match(await hover(), /Deployment web/))
  const pods = new TextDecoder().decode(await workspace.fs.readFile(inFolder('network/pods.yaml')))
  const restoreDelay = stretchEventDelay()
  const writer = setInterval(() => write('dev.log', 'A line.\n'), 200)
  try {
    await write('network/more.yaml', pods.replace('name: web', 'name: web-next'))
    await eventually(async () => assert.match(await hover(), /Deployment web-next/))
  } finally {
    clearInterval(writer)
    restoreDelay()
  }
})
