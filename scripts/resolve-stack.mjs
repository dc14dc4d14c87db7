/**
 * Prints a crash report with the source position of each stack frame. For example, `at d (C:\npm\dist\cli.cjs:85:682)`
 * is followed by `-> server/src/cli/run.ts:66:26`.
 */
import { readFileSync } from 'node:fs'
import { SourceMap } from 'node:module'
import { basename, posix } from 'node:path'
import { text } from 'node:stream/consumers'
import { strFromU8, unzipSync } from 'fflate'

/** The file name, line and column of a frame. Its folders are ignored, because they differ for each user. */
const POSITION = /([\w.-]+\.c?js):(\d+):(\d+)/

/** Returns the source maps in an archive by the file name of their bundle, with paths from the repository's root. */
function readSourceMaps(archive) {
  const maps = new Map()
  for (const [path, bytes] of Object.entries(unzipSync(readFileSync(archive)))) {
    const payload = JSON.parse(strFromU8(bytes))
    const sources = payload.sources.map(source => posix.join(posix.dirname(path), source))
    maps.set(basename(path, '.map'), new SourceMap({ ...payload, sources }))
  }
  return maps
}

function resolveFrame(frame, maps) {
  const [, bundle, line, column] = POSITION.exec(frame) ?? []
  // Stacks count from 1, and source maps from 0.
  const entry = maps.get(bundle)?.findEntry(line - 1, column - 1)
  if (!entry?.originalSource) return frame
  return `${frame}\n      -> ${entry.originalSource}:${entry.originalLine + 1}:${entry.originalColumn + 1}`
}

function fail(message) {
  console.error(message)
  process.exit(2)
}

const [, , archive] = process.argv
if (!archive) fail('Usage: node scripts/resolve-stack.mjs whichrule-VERSION-source-maps.zip < report.txt')
const report = await text(process.stdin)

// The maps of another release would give wrong lines without any error.
const [, version] = /Whichrule (\d[\w.-]*\w)/.exec(report) ?? []
const neededArchive = `whichrule-${version}-source-maps.zip`
if (version && basename(archive) !== neededArchive) fail(`This report needs ${neededArchive}.`)

const maps = readSourceMaps(archive)
for (const line of report.trimEnd().split(/\r?\n/)) console.log(resolveFrame(line, maps))
