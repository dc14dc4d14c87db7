import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { refactoringsAt } from '../../../server/src/features/editor/refactorings.ts'
import { check } from '../../../server/src/index.ts'
import { PRESETS } from '../../../server/src/rules/presets.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'
import { withEdits } from '../../support/ranges.ts'
import { cursorIn } from '../editing/cursor.ts'
import { testHovers } from '../editing/hovering.ts'

const pod = (words: string): string => `apiVersion: v1
kind: Pod
metadata: {name: kube-apiserver, namespace: kube-system}
spec:
  containers:
    - name: kube-apiserver
      image: registry.k8s.io/kube-apiserver:v1.35.2
      command:
        - kube-apiserver
${words}`

const kubeadm = (version: string, server: string): string =>
  `apiVersion: kubeadm.k8s.io/${version}\nkind: ClusterConfiguration\n${server}`

describe('"Set up audit logging"', () => {
  const setUp = (marked: string): string | undefined => {
    const { text, position } = cursorIn(marked)
    const uri = 'file:///server.yaml'
    const found = refactoringsAt(uri, parseStream(text), position).find(({ title }) => title === 'Set up audit logging')
    return found && withEdits(text, found.edits)
  }

  it('writes a list for Cluster API v1beta2', () => {
    const header = 'apiVersion: controlplane.cluster.x-k8s.io/v1beta2\nkind: KubeadmControlPlane\n'
    const text = `${header}spec:\n  kubeadmConfigSpec:\n    clusterConfiguration:\n      d|ns: {}\n`
    assert.match(setUp(text) ?? '', /- name: audit-policy-file/)
  })

  const servers = {
    'a static pod': pod('        - --etcd-ser|vers=https://127.0.0.1:2379\n'),
    'a kubeadm file without arguments': kubeadm('v1beta4', 'cluster|Name: shop\n'),
    'a kubeadm file with a list': kubeadm(
      'v1beta4',
      'apiServer:\n  extraArgs:\n    - {name: prof|iling, value: "false"}\n',
    ),
    'a kubeadm file with a mapping': kubeadm('v1beta3', 'apiServer:\n  extraArgs:\n    prof|iling: "false"\n'),
  }
  for (const [name, rest] of Object.entries({
    'without nodes': 'kubeadmConfigPatches:\n  - |\n    kind: ClusterConfiguration\n',
    'with a patch of a node':
      'nodes:\n- kubeadmConfigPatches:\n  - |\n    kind: ClusterConfiguration\n- role: worker\n',
  }))
    it(`also gives the policy to a kind cluster ${name}`, () => {
      const [uri, text] = ['file:///kind.yaml', `apiVersion: kind.x-k8s.io/v1alpha4\nkind: Cluster\n${rest}`]
      const line = text.split('\n').findIndex(one => one.includes('ClusterConfiguration'))
      const after = withEdits(text, refactoringsAt(uri, parseStream(text), { line, character: 6 })[0]?.edits ?? [])
      assert.match(after, /audit-log-path[\s\S]*extraMounts:\s+- hostPath: .\/policy.yaml/)
      assert.deepEqual(check([{ uri, text: after }], { presets: PRESETS }), [], after)
    })
  for (const [name, text] of Object.entries(servers))
    it(`leaves no problem in ${name}`, () => {
      const after = setUp(text) ?? ''
      for (const part of ['audit-policy-file', 'audit-log-path', 'audit-log-maxsize'])
        assert.ok(after.includes(part), after)
      assert.deepEqual(check([{ uri: 'file:///server.yaml', text: after }], { presets: PRESETS }), [], after)
      assert.equal(setUp(after.replace('audit-log-maxsize', 'audit-log-|maxsize')), undefined)
    })
})

testHovers('the flags of kube-apiserver', [
  {
    it: 'a flag, with its default in the version of the image',
    text: pod('        - --audit-log-max|age=30\n'),
    on: '--audit-log-maxage=30',
    says: ['**--audit-log-maxage**', 'How many days', 'Default: `0`'],
  },
  { it: 'no other flag', text: pod('        - --etcd-ser|vers=x\n'), on: undefined },
])
