import assert from 'node:assert/strict'
import { readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test, vi } from 'vitest'
import { openTab } from '../../../scripts/vscode/open-tab.ts'
import { folderWith } from '../../support/cli/in-process.ts'

test('the connection token reaches the browser in a private file, not in an argument', async () => {
  const folder = folderWith({})
  for (const opener of ['open', 'xdg-open'])
    writeFileSync(join(folder, opener), '#!/bin/sh\necho "$@" > "$PATH/arguments"\n', { mode: 0o755 })
  vi.stubEnv('PATH', folder)
  openTab('http://127.0.0.1:1/?tkn=SECRET&ew=true', folder)
  const page = join(folder, 'open.html')
  await vi.waitFor(() => assert.equal(readFileSync(join(folder, 'arguments'), 'utf8'), `${page}\n`), 60_000)
  assert.match(readFileSync(page, 'utf8'), /url=http:\/\/127.0.0.1:1\/\?tkn=SECRET&amp;ew=true"/)
  assert.equal(statSync(page).mode & 0o077, 0)
})
