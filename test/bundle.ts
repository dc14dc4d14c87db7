import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { build } from 'esbuild'
import { root } from '../scripts/paths.ts'

mkdirSync(`${root}/out`, { recursive: true })
const folder = mkdtempSync(`${root}/out/test-`)
process.env.WHICHRULE_TEST_FOLDER = folder
process.on('exit', () => rmSync(folder, { recursive: true, force: true }))
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => process.exit(1))

/** The path of a compiled file. Its text changes with the code that it imports, as file names there contain hashes. */
export const bundleOf = (file: string): string => `${folder}/${file.replace(/\.ts$/, '.mjs')}`

/**
 * Compiles files under test/ with the engine once, instead of in each process. Errors show the lines of the TypeScript
 * files.
 */
export async function bundle(files: readonly string[]): Promise<void> {
  execFileSync(process.execPath, ['--import', 'tsx', 'scripts/compile-schemas.ts'], { cwd: root, stdio: 'inherit' })
  await build({
    absWorkingDir: root,
    entryPoints: files.map(file => `test/${file}`),
    outbase: 'test',
    outdir: folder,
    outExtension: { '.js': '.mjs' },
    bundle: true,
    splitting: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    target: 'node20',
    sourcemap: 'linked',
    sourcesContent: false,
    logLevel: 'warning',
    plugins: [{ name: 'own-url', setup: ({ onLoad }) => onLoad({ filter: /\.ts$/ }, withOwnUrl) }],
  })
}

/** Tests find their data next to their source. */
function withOwnUrl({ path }: { path: string }) {
  const url = JSON.stringify(pathToFileURL(path).href)
  return { loader: 'ts', contents: readFileSync(path, 'utf8').replaceAll('import.meta.url', url) } as const
}
