import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs'
import { npm } from '../../scripts/install/command.ts'
import { exclusively } from '../../scripts/install/exclusive.ts'
import { cache } from '../../scripts/paths.ts'

/** The node_modules with a package that few tests need, such as "chdb@3.4.0", which is installed into .cache once. */
export async function installedPackage(name: string): Promise<string> {
  const folder = `${cache}/${name.replace(/^@.*\//, '').replaceAll('@', '-')}`
  mkdirSync(cache, { recursive: true })
  await exclusively(`${folder}.installing`, async () => {
    if (existsSync(folder)) return
    const unfinished = `${folder}.unfinished`
    rmSync(unfinished, { recursive: true, force: true })
    mkdirSync(unfinished)
    await npm(['install', '--prefix', unfinished, name])
    renameSync(unfinished, folder)
  })
  return `${folder}/node_modules`
}
