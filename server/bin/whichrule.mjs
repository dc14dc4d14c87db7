#!/usr/bin/env node
// In the repository, so that npm links the command before the build has made what it runs.
import { createRequire } from 'node:module'
import { setFlagsFromString } from 'node:v8'

// A command runs for seconds, so much of what V8's optimizing compilers do at once never pays off.
const OPTIMIZE_LATER = '--invocation-count-for-maglev=1500 --invocation-count-for-turbofan=20000'

// The heap would grow to four times what is in use. The other commands keep most of it, and would only get slower.
const HEAP_GROWTH = new Map([
  ['check', 40],
  ['diff', 80],
]).get(process.argv[2] ?? '')

// The server contains the engine as well, so editors do not wait for the command line.
const isEditor = process.argv[2] === 'lsp' && process.argv.some(word => /^--(stdio|node-ipc|socket|pipe)\b/.test(word))
// The flags are a part of the code cache's checksum, so they are set before the start.
if (!isEditor) setFlagsFromString(OPTIMIZE_LATER)
if (HEAP_GROWTH) setFlagsFromString(`--heap-growing-percent=${HEAP_GROWTH}`)
const words = process.argv.slice(2)
const isAboutItself =
  /^(-[vV]|(--)?version|help|)$/.test(words[0] ?? '') || words.some(word => /^(-h|--help)$/.test(word))
createRequire(import.meta.url)('./start.cjs')(isEditor ? 'lsp/server.js' : 'cli.cjs', !isAboutItself)
