import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { describe, it } from 'vitest'
import { explain } from '../../../server/src/index.ts'
import { PRESETS } from '../../../server/src/rules/presets.ts'
import { sampleOf } from '../../support/amount.ts'
import { findOutsideData } from '../../support/outside-data.ts'
import { checkOrThrow } from '../../support/strict-check.ts'

const REQUESTS = [
  'get secrets db -n shop --as alice',
  'kubectl exec web-0 -n shop',
  'GET /healthz',
  'GET /api as nobody',
  'shop/web -> default/(app=web) TCP 80',
  '10.0.0.7 -> kube-system/(k8s-app=kube-dns) UDP 53',
  'mount default/web volume data',
]

const corpus = findOutsideData('corpus/', 'public files')
if (corpus) {
  describe('public files', () => {
    for (const folder of readdirSync(corpus, { withFileTypes: true }).filter(entry => entry.isDirectory())) {
      for (const file of sampleOf(readdirSync(new URL(`${folder.name}/`, corpus)))) {
        it(`${folder.name}/${file} is checked and explained`, () => {
          const uri = new URL(`${folder.name}/${file}`, corpus).href
          const text = readFileSync(new URL(uri), 'utf8')
          const lines = text.split('\n').length
          for (const { range, message } of checkOrThrow([{ uri, text }], {
            kubernetesVersion: '1.24-1.37',
            presets: PRESETS,
          })) {
            assert.ok(range.end.line < lines && range.start.line <= range.end.line, message)
          }
          for (const request of REQUESTS) for (const { trace } of explain([{ uri, text }], request)) assert.ok(trace)
        })
      }
    }
  })
}
