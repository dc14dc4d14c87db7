/**
 * npm's script "prepare", which builds what an installation from a Git URL needs. There, npm runs it twice in a temporary
 * clone: while it installs the clone's own packages, and before it packs the clone.
 */
import { existsSync, lstatSync, mkdirSync, realpathSync, unlinkSync } from 'node:fs'
import { join } from 'node:path'
import { install, root, run } from './setup.mjs'

if (process.env._PACOTE_NO_PREPARE_) unlinkTemporaryClone()
else await build()

/**
 * During a global installation, npm passes --global on to the first step. That step then installs no packages, and replaces the
 * package's folder with a link to the clone, which npm deletes at the end.
 */
function unlinkTemporaryClone() {
  const prefix = process.env.npm_config_global_prefix ?? ''
  const folder = join(prefix, process.platform === 'win32' ? '' : 'lib', 'node_modules/whichrule')
  const isLink = existsSync(folder) && lstatSync(folder).isSymbolicLink()
  if (!isLink || realpathSync(folder) !== realpathSync(root)) return
  unlinkSync(folder)
  mkdirSync(folder)
}

async function build() {
  if (!process.features.typescript) {
    console.error(`Whichrule needs Node 26. This is Node ${process.versions.node} (${process.execPath}).`)
    process.exit(1)
  }
  if (!existsSync(`${root}node_modules/esbuild`)) install()
  run(process.execPath, ['esbuild.mjs'])
  // Imported late, because its packages may just have been installed.
  const { writePublicTypes } = await import('./public-types.mjs')
  writePublicTypes(`${root}server`)
}
