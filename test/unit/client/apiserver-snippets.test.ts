import assert from 'node:assert/strict'
import { test } from 'vitest'
import { check } from '../../../server/src/index.ts'
import snippets from '../../../snippets/kube-apiserver.json' with { type: 'json' }
import { textsOf } from './snippet-texts.ts'

test('The snippet for kubeadm has no problem in any version, and needs its mounts', () => {
  const [text = ''] = textsOf(snippets['kubeadm configuration with audit logging'].body)
  const problemsIn = (text: string) => check([{ uri: 'kubeadm.yaml', text }], { kubernetesVersion: '1.31-1.37' })
  assert.deepEqual(problemsIn(text), [])
  assert.equal(problemsIn(text.slice(0, text.indexOf('  extraVolumes'))).length, 2)
})
