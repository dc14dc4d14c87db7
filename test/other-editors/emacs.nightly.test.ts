import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { command } from '../../scripts/install/command.ts'
import { findPrograms, installPackages } from '../install/programs.ts'
import { documented, fixed, printed, setUp } from './set-up.ts'

const script = fileURLToPath(new URL('emacs.el', import.meta.url))

/** Emacs 29 and later include eglot. */
const libraries = ['eglot', 'yaml-mode']

/** In batch mode, Emacs does not activate installed packages automatically. */
const batch = ['--batch', '-f', 'package-initialize']

async function emacsWithLibraries(): Promise<string> {
  const { emacs } = await findPrograms(['emacs'])
  const asked = libraries.map(library => `(unless (locate-library "${library}") (princ "elpa-${library} "))`)
  const missing = (await command(emacs, [...batch, '--eval', `(progn ${asked.join(' ')})`])).trim()
  if (missing !== '') await installPackages(() => missing.split(' '), missing)
  return emacs
}

test('Emacs with eglot, set up as documented, shows the problem at its place, describes a key, and fixes the problem', async () => {
  const emacs = await emacsWithLibraries()
  const place = setUp(documented('elisp'), 'init.el')
  const args = [...batch, '--load', place.init, '--load', script, place.policy]
  const { lines, text } = printed(await command(emacs, args, { env: place.env }))
  assert.deepEqual(lines, [
    'eglot-error 6 verb: whichrule [apiserver/unknown-field]: kube-apiserver ignores "verb", so this rule matches every verb. Did you mean "verbs"?',
    'hover: **Rule 1 · None**',
    'action: Rename to "verbs"',
    'action: Disable apiserver/unknown-field for this line',
  ])
  assert.equal(text.trimEnd(), fixed().trimEnd())
  place.remove()
})
