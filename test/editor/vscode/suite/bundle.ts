import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import { root } from '../paths.ts'

interface SuiteBundle {
  /** Absolute path of the suite, a TypeScript file of `describe` and `it` from `mocha`. */
  readonly suite: string
  readonly host: 'node' | 'web'
  /** Files to write into the folder before the suite starts: path in the folder, and text. */
  readonly files?: Readonly<Record<string, string>>
  /** Existing folder for the bundle. */
  readonly into: string
}

const here = fileURLToPath(new URL('.', import.meta.url))

/** Not bundled for Node: it loads parts of itself by name. Its main file is an ES module, which older versions of VS Code load differently. */
const mochaForNode = join(root, 'node_modules/mocha/lib/mocha.cjs')

/** The suite as one CommonJS module whose run() is what VS Code calls; the path of its file. */
export async function bundleSuite({ suite, host, files = {}, into }: SuiteBundle): Promise<string> {
  const outfile = `${into}/suite.js`
  const web = host === 'web'
  await build({
    stdin: { contents: entry(suite, files), resolveDir: here, loader: 'ts' },
    outfile,
    bundle: true,
    format: 'cjs',
    platform: web ? 'browser' : 'node',
    target: 'es2024',
    sourcemap: 'inline',
    logLevel: 'warning',
    // Mocha's build for browsers would replace the exports of the whole bundle.
    define: web ? { exports: 'undefined' } : {},
    external: ['vscode', mochaForNode],
    alias: web
      ? { mocha: `${here}mocha-for-web.ts`, 'node:assert/strict': `${here}assert-for-web.ts` }
      : { mocha: mochaForNode },
  })
  return outfile
}

/** The suite is loaded within run(): its `describe` needs a mocha that is set up. */
const entry = (suite: string, files: Readonly<Record<string, string>>): string => `
  import { runSuite } from './run-suite.ts'
  export const run = () => runSuite(() => require(${JSON.stringify(suite)}), ${JSON.stringify(files)})
`
