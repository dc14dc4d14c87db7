/** Builds the command line a second time with every prefilter disabled. The product has no switch for that. */
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build, type Plugin } from 'esbuild'
import type { runCli } from '../../server/src/cli/run.ts'
import { COMPILED, SOURCES } from './compiled-engine.ts'

const PREFILTER = join(SOURCES, 'base/prefilter.ts')

const disablePrefilters: Plugin = {
  name: 'disable-prefilters',
  setup({ onLoad }) {
    onLoad({ filter: /prefilter\.ts$/ }, ({ path }) =>
      path === PREFILTER ? { contents: 'export const prefilter = () => () => true' } : undefined,
    )
  },
}

export async function loadCliWithoutPrefilters(): Promise<typeof runCli> {
  // Without this check, moving the module would leave two equal builds to compare.
  assert.ok(existsSync(PREFILTER), `${PREFILTER} is missing`)
  const outfile = join(COMPILED, 'cli-without-prefilters.mjs')
  await build({
    entryPoints: [join(SOURCES, 'cli/run.ts')],
    outfile,
    plugins: [disablePrefilters],
    bundle: true,
    format: 'esm',
    platform: 'node',
    packages: 'external',
    logLevel: 'warning',
  })
  return (await import(pathToFileURL(outfile).href)).runCli
}
