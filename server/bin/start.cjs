const {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} = require('node:fs')
const { basename, dirname, join } = require('node:path')
const { cachedDataVersionTag } = require('node:v8')
const { Script } = require('node:vm')
const { gunzipSync, gzipSync } = require('node:zlib')

/** V8 crashes on damaged code. gzip without compression adds a checksum that is fast to verify. */
const AS_IT_IS = { level: 0, chunkSize: 4_000_000 }

/**
 * Runs a bundle of dist/. Compiling it is half of the start, so the first run keeps the result. That is code, so it is kept in
 * the package, where only those can write who can also change the bundle.
 * Node's own `enableCompileCache` starts more slowly.
 * @param {string} bundle
 * @param {boolean} isTypical False for a run that compiles too little to be worth keeping.
 */
module.exports = function start(bundle, isTypical = true) {
  const filename = join(__dirname, '../dist', bundle)
  if (!existsSync(filename)) {
    console.error(
      'whichrule: This copy is not built. Install it without --ignore-scripts, or run "npm run build" in its clone.',
    )
    process.exit(2)
  }
  // V8 rejects the result of another version or of other flags, but of the source it only compares the length.
  const build = `${basename(bundle)}-${statSync(filename).mtimeMs}-`
  const cache = join(__dirname, '../.cache', build + cachedDataVersionTag())
  const cachedData = ifPossible(() => gunzipSync(readFileSync(cache), AS_IT_IS))
  // The wrapper is on a line of its own that is not counted, so that the positions in a stack match the source map.
  const source = `(function (require, __dirname) {\n${readFileSync(filename, 'utf8')}\n})`
  const script = new Script(source, { filename, cachedData, lineOffset: -1 })
  // At the end, the functions that have run are compiled too.
  if (script.cachedDataRejected !== false && isTypical)
    process.once('exit', () =>
      ifPossible(() => {
        keep(script, cache)
        for (const name of readdirSync(dirname(cache)))
          if (name.startsWith(basename(bundle)) && !name.startsWith(build)) rmSync(join(dirname(cache), name))
      }),
    )
  script.runInThisContext()(require, dirname(filename))
}

/**
 * Another process reads the whole file or none.
 * @param {Script} script
 * @param {string} cache
 */
function keep(script, cache) {
  const unfinished = `${cache}.${process.pid}`
  mkdirSync(dirname(cache), { recursive: true, mode: 0o755 })
  try {
    writeFileSync(unfinished, gzipSync(script.createCachedData(), AS_IT_IS), { flag: 'wx', flush: true, mode: 0o644 })
    renameSync(unfinished, cache)
  } finally {
    rmSync(unfinished, { force: true })
  }
}

/**
 * The package can be read-only, or the disk full. The program then only starts more slowly.
 * @template T
 * @param {() => T} work
 */
function ifPossible(work) {
  try {
    return work()
  } catch {
    return undefined
  }
}
