import assert from 'node:assert/strict'
import { it } from 'vitest'
import type { RequestKind } from '../../../server/src/analyzers/access-lists/access-lists.ts'
import { diagnoseVerbMistake, isRequestVerb } from '../../../server/src/analyzers/access-lists/verb-mistakes.ts'

const words: [RequestKind, string, string, string?][] = [
  ['resource', '*', 'wildcard'],
  ['url', '*', 'wildcard'],
  ['both', 'ALL', 'wildcard'],
  ['resource', 'POST', 'other-word', 'create'],
  ['resource', 'port-forward', 'other-word', 'get create'],
  ['resource', 'Logs', 'other-word', 'get'],
  ['resource', 'LIST', 'case', 'list'],
  ['resource', 'get, List', 'several', 'get list'],
  ['resource', 'get ', 'misspelt', 'get'],
  ['resource', 'deleteCollection', 'case', 'deletecollection'],
  ['resource', 'delete-collection', 'misspelt', 'deletecollection'],
  ['resource', 'lst', 'misspelt', 'list'],
  ['resource', 'use', 'permission'],
  ['resource', 'connect', 'permission'],
  ['resource', 'trace', 'unknown'],
  ['both', 'TRACE', 'case', 'trace'],
  ['resource', 'configmaps', 'unknown'],
  ['resource', 'constructor', 'unknown'],
  ['url', 'list', 'object-verb', 'get'],
  ['url', 'CREATE', 'object-verb', 'post'],
  ['url', 'GET', 'case', 'get'],
  ['url', 'psot', 'misspelt', 'post'],
]

for (const [kind, word, reason, verbs] of words) {
  it(`"${word}" is not the verb of a request (${kind}): ${reason}`, () => {
    assert.ok(!isRequestVerb(word, kind))
    const mistake = diagnoseVerbMistake(word, kind)
    assert.equal(mistake.why, reason)
    assert.equal(mistake.verbs.join(' '), verbs ?? '')
  })
}

const carried: [RequestKind, string[]][] = [
  ['resource', ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection', 'proxy', '']],
  ['url', ['get', 'head', 'post', 'put', 'patch', 'delete', 'options', 'connect', 'trace']],
  ['both', ['list', 'post', 'deletecollection', 'head', 'options', 'connect', 'trace']],
]

for (const [kind, verbs] of carried) {
  for (const verb of verbs) it(`"${verb}" is a verb of requests (${kind})`, () => assert.ok(isRequestVerb(verb, kind)))
}
