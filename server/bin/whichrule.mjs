#!/usr/bin/env node
// In the repository, so that npm links the command before the build has made what it runs.
import { createRequire } from 'node:module'

// The server contains the engine as well, so editors do not wait for the command line.
const isEditor = process.argv[2] === 'lsp' && process.argv.some(word => /^--(stdio|node-ipc|socket|pipe)\b/.test(word))
createRequire(import.meta.url)('./start.cjs')(isEditor ? 'lsp/server.js' : 'cli.cjs')
