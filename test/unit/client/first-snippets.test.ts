import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'vitest'
import { check } from '../../../server/src/index.ts'
import { textsOf } from './snippet-texts.ts'

interface Snippet {
  body: string[]
  keywords?: string[]
}

function readSnippets(name: string): Snippet[] {
  const file = new URL(`../../../snippets/${name}.json`, import.meta.url)
  return Object.values(JSON.parse(readFileSync(file, 'utf8')))
}

test.for([
  ['audit', readSnippets('audit-policy')[0]],
  ['network', readSnippets('network-policy')[0]],
  ['role', readSnippets('rbac')[0]],
  ['sdewan', readSnippets('rbac').find(({ keywords }) => keywords?.includes('sdewan'))],
  ['csi', readSnippets('csi-driver')[0]],
] as const)('the first snippet for "%s" has no diagnostic of any severity', ([, snippet]) => {
  assert.ok(snippet)
  const [text = ''] = textsOf(snippet.body)
  assert.deepEqual(check([{ uri: 'new.yaml', text }]), [])
})
