/** Builds all bundles. With --watch, they are not minified, and are built again after each edit. */
import { execFileSync, spawn } from 'node:child_process'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { context, transformSync } from 'esbuild'
import { siteAddress } from './scripts/addresses.mjs'
import { thirdPartyNotices } from './scripts/notices.mjs'

const isWatching = process.argv.includes('--watch')

/** Generates the validators and the embedded parser first, because the bundles contain them. */
execFileSync(process.execPath, ['scripts/generate-sources.ts'], { stdio: 'inherit' })

for (const folder of ['server/dist', 'server/.cache']) rmSync(folder, { recursive: true, force: true })

/** These packages fill tables when they load, which takes 10 ms. They load when a chart first uses their export. */
const LAZY_EXPORTS = { re2js: 'RE2JS', 'fflate/browser': 'Gunzip' }
const loadLater = {
  name: 'load-later',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^(re2js|fflate\/browser)$/ }, ({ path, namespace }) =>
      namespace === 'later' ? undefined : { path, namespace: 'later' },
    )
    onLoad({ filter: /./, namespace: 'later' }, ({ path }) => ({
      contents: `module.exports = { get ${LAZY_EXPORTS[path]}() { return require('${path}').${LAZY_EXPORTS[path]} } }`,
      resolveDir: '.',
    }))
  },
}

/** tree-sitter gets its WebAssembly as bytes. Its bundle must not load files, use the network or evaluate code. */
const UNUSED_BY_TREE_SITTER = ['process', 'globalThis.process', 'import.meta.url', 'eval', 'fetch', 'XMLHttpRequest']
const confineTreeSitter = {
  name: 'confine-tree-sitter',
  setup({ onLoad }) {
    onLoad({ filter: /web-tree-sitter\.js$/ }, ({ path }) => {
      const define = Object.fromEntries(UNUSED_BY_TREE_SITTER.map(name => [name, 'undefined']))
      const code = readFileSync(path, 'utf8').replaceAll(/await import\("[\w/]+"\)/g, '{}')
      return { contents: transformSync(code, { define }).code }
    })
  },
}

const common = {
  plugins: [loadLater, confineTreeSitter],
  bundle: true,
  format: 'esm',
  // The server also runs in the Node of the oldest supported VS Code, and in browsers.
  target: 'es2024',
  logLevel: 'warning',
  sourcemap: true,
  metafile: true,
  alias: {
    // The package's build for browsers has ES modules, so the bundles only contain the printer.
    yaml: './node_modules/yaml/browser/index.js',
  },
}

const watchedBuilds = []

async function build(options) {
  const buildContext = await context(isWatching ? { ...options, minify: false, logLevel: 'info' } : options)
  const result = await buildContext.rebuild()
  if (isWatching) watchedBuilds.push(buildContext)
  else await buildContext.dispose()
  return result
}

/** Both entries share one file. Only the entry "cache" imports modules of Node. */
const library = await build({
  ...common,
  entryPoints: { index: 'server/src/index.ts', cache: 'server/src/cache.ts' },
  outdir: 'server/dist',
  platform: 'neutral',
  mainFields: ['module', 'main'],
  external: ['node:*'],
  splitting: true,
  minify: true,
  // Node prints the whole line of an uncaught error.
  lineLimit: 160,
  // The package has no source maps, and its users' bundlers warn about a link to a missing one.
  sourcemap: 'external',
})
const commandLine = await build({
  ...common,
  entryPoints: { cli: 'server/src/cli/main.ts' },
  outdir: 'server/dist',
  platform: 'node',
  format: 'cjs',
  outExtension: { '.js': '.cjs' },
  define: { 'process.env.WHICHRULE_SITE': JSON.stringify(siteAddress ?? '') },
  minify: true,
})

/**
 * The language server for Node and for a browser's Worker: a plain script, which VS Code requires for a Worker. There, the
 * modules of Node are empty.
 */
const server = await build({
  ...common,
  entryPoints: { server: 'server/src/main.ts', 'audit-log-worker': 'server/src/node/audit-log/audit-log-worker.ts' },
  outdir: 'server/dist/lsp',
  platform: 'node',
  conditions: ['browser'],
  format: 'cjs',
  minify: true,
  banner: { js: "'use strict'; var require = typeof require === 'undefined' ? () => ({}) : require" },
})

/** VS Code loads extensions as CommonJS, and in a browser only as CommonJS. */
const extension = {
  ...common,
  platform: 'node',
  format: 'cjs',
  external: ['vscode'],
  // Converted to require(), because only that finds the module `vscode`.
  supported: { 'dynamic-import': false },
  outdir: 'client/dist',
  minify: true,
}
const clientLater = {
  name: 'client-later',
  setup: ({ onResolve }) =>
    onResolve({ filter: /\/language-client\.ts$/ }, ({ kind }) =>
      kind === 'dynamic-import' ? { path: './language-client.js', external: true } : undefined,
    ),
}
const client = await build({
  ...extension,
  entryPoints: { main: 'client/src/main.node.ts' },
  plugins: [clientLater],
})
/** Like the server, this bundle is for both Node and a browser. */
const languageClient = await build({
  ...extension,
  entryPoints: { 'language-client': 'client/src/language-client.ts' },
  conditions: ['browser'],
})

for (const folder of ['client/dist', 'server/dist/lsp'])
  writeFileSync(`${folder}/package.json`, '{ "type": "commonjs" }\n')

/** Only its WebAssembly is bundled, through a generated file. */
const EMBEDDED_PACKAGES = ['node_modules/@tree-sitter-grammars/tree-sitter-hcl']

/** One file for each package: the extension, and the library with the command line. */
const notices = {
  'THIRD_PARTY_NOTICES.txt': [client, languageClient, server],
  'server/THIRD_PARTY_NOTICES.txt': [library, commandLine, server],
}
for (const [file, bundles] of Object.entries(notices))
  writeFileSync(
    file,
    thirdPartyNotices(
      bundles.map(({ metafile }) => metafile),
      EMBEDDED_PACKAGES,
    ),
  )

if (isWatching) {
  await Promise.all(watchedBuilds.map(buildContext => buildContext.watch()))
  // An edited schema gives new validators, and these trigger a build.
  const args = ['--watch', '--watch-preserve-output', 'scripts/compile-schemas.ts']
  const schemaWatcher = spawn(process.execPath, args, { stdio: ['ignore', 'inherit', 'inherit'] })
  for (const signal of ['SIGINT', 'SIGTERM'])
    process.once(signal, () => {
      schemaWatcher.kill()
      process.exit()
    })
  console.log('Watching for changes.')
}
