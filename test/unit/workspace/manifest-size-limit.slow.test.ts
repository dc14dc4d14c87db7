import assert from 'node:assert/strict'
import { it } from 'vitest'
import { INPUT_LIMITS } from '../../../server/src/base/limits.ts'
import { createManifestSizeLimiter } from '../../../server/src/workspace/files/manifests.ts'

const FILLER = 'x'.repeat(INPUT_LIMITS.manifestsLength)

it('the schema of a definition does not count for the total of manifests', () => {
  const text = `apiVersion: apiextensions.k8s.io/v1beta1\nkind: CustomResourceDefinition\nspec:\n  validation:\n    openAPIV3Schema:\n      description: ${FILLER}\n`
  assert.ok(createManifestSizeLimiter()('crd.yaml', text))
  assert.ok(!createManifestSizeLimiter()('crd.yaml', text.replace('validation', 'other')))
})

it('an OpenAPI document does not count for the total of manifests', () => {
  const text = JSON.stringify({ kind: 'Pod', apiVersion: { type: 'string' }, description: FILLER })
  assert.ok(createManifestSizeLimiter()('swagger.json', text))
})
