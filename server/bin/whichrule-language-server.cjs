#!/usr/bin/env node
// As whichrule.mjs.
require('./start.cjs')('lsp/server.js')
