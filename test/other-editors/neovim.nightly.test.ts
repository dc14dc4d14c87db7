import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { command } from '../../scripts/install/command.ts'
import { findPrograms } from '../install/programs.ts'
import { documented, fixed, printed, setUp } from './set-up.ts'

const script = fileURLToPath(new URL('neovim.lua', import.meta.url))

test('Neovim, set up as documented, shows the problem at its place, describes a key, and fixes the problem', async () => {
  const { neovim } = await findPrograms(['neovim'])
  const [, minor] = /^NVIM v0\.(\d+)/.exec(await command(neovim, ['--version'])) ?? []
  const place = setUp(documented('lua', Number(minor) < 11 ? 1 : 0), 'init.lua')
  const args = ['--headless', '-n', '-i', 'NONE', '-u', place.init, '-c', `luafile ${script}`, place.policy]
  const { lines, text } = printed(await command(neovim, args, { env: place.env }))
  assert.deepEqual(lines, [
    '6 ERROR "verb" kube-apiserver ignores "verb", so this rule matches every verb. Did you mean "verbs"? [whichrule apiserver/unknown-field]',
    'hover: **Rule 1 · None**',
    'action: Rename to "verbs"',
    'action: Disable apiserver/unknown-field for this line',
  ])
  assert.equal(text, fixed())
  place.remove()
})
