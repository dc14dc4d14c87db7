import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { applyFixes } from '../../../server/src/features/fix/apply-fixes.ts'
import { check, type Problem } from '../../../server/src/index.ts'
import { PRESETS } from '../../../server/src/rules/presets.ts'
import table from '../../cases/audit-policy/apiserver-manifests.json' with { type: 'json' }

const uri = 'file:///server.yaml'

const problemsOf = (text: string): Problem[] =>
  check([{ uri, text }]).filter(({ severity }) => severity === 'error' || severity === 'warning')

/** The table writes every key with a dot. */
const plainPath = ({ path }: Problem): string => path.replaceAll(/\['([^']+)'\]/g, '.$1')

describe('the start of kube-apiserver', () => {
  for (const { id, title, manifest, problems } of table.cases) {
    const text = `${manifest.join('\n')}\n`

    it(`${id}: ${title}`, () => {
      const found = problemsOf(text)
      assert.deepEqual(
        found.map(({ severity }) => severity),
        problems.map(({ severity }) => severity),
      )
      problems.forEach(({ at }, i) => {
        const path = plainPath(found[i] as Problem)
        assert.ok(
          at.some(place => path.startsWith(place)),
          path,
        )
      })
    })

    it(`${id}: each fix leaves no problem`, () => {
      for (const { fixes } of problemsOf(text))
        for (const fix of fixes) {
          const fixed = applyFixes(new Map([[uri, text]]), [fix]).texts.get(uri) ?? ''
          assert.deepEqual(problemsOf(fixed), [], `${fix.title}:\n${fixed}`)
          const volumes = fixed.slice(fixed.search(/^ {2}(?:volumes|extraVolumes):/m)).match(/^ {4}- name: .*/gm) ?? []
          assert.equal(new Set(volumes).size, volumes.length, `two volumes have the same name:\n${fixed}`)
        }
    })
  }
})

const KIND_CLUSTER = (mounts: string): string => `kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
nodes:
  - role: control-plane
    kubeadmConfigPatches:
      - |
        kind: ClusterConfiguration
        apiServer:
          extraArgs:
            audit-policy-file: /etc/audit/policy.yaml
            audit-log-path: /var/log/audit/audit.log
          extraVolumes:
            - {name: policies, hostPath: /etc/audit, mountPath: /etc/audit, readOnly: true}
            - {name: logs, hostPath: /var/log/audit, mountPath: /var/log/audit}
${mounts}`

describe('a kube-apiserver in another object', () => {
  const rulesOf = (text: string) => problemsOf(text).map(({ rule, path }) => `${rule} at ${path}`)

  it('is a patch of a kind cluster, whose nodes need the policy', () => {
    const mounted = '    extraMounts:\n      - {hostPath: ./policy.yaml, containerPath: /etc/audit/policy.yaml}\n'
    assert.deepEqual(rulesOf(KIND_CLUSTER(mounted)), [])
    assert.deepEqual(rulesOf(KIND_CLUSTER('')), [
      'apiserver-flags/file-not-mounted at nodes[0].kubeadmConfigPatches[0].apiServer.extraVolumes[0]',
    ])
  })

  for (const extraArgs of ['{audit-log-mode: async, audit-log-path: "-"}', '[{name: audit-log-path, value: "-"}]'])
    it(`is in a KubeadmControlPlane, with the arguments ${extraArgs}`, () => {
      const text = `apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: shop}
spec:
  version: v1.35.1
  kubeadmConfigSpec:
    clusterConfiguration:
      apiServer:
        extraArgs: ${extraArgs}
`
      const place = 'spec.kubeadmConfigSpec.clusterConfiguration.apiServer.extraArgs'
      const expected = extraArgs.includes('async')
        ? [
            `apiserver-flags/invalid at ${place}['audit-log-mode']`,
            `apiserver-flags/nothing-logged at ${place}['audit-log-path']`,
          ]
        : [`apiserver-flags/nothing-logged at ${place}[0]`]
      assert.deepEqual(rulesOf(text), expected)
    })
})

it('a flag that cannot be read has one problem, and none about its absence', () => {
  const flags = ['audit-policy-file: /etc/kubernetes/pki/p.yaml', 'audit-log-maxage: abc', 'audit-log-pth: /x']
  const text = `apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\nkubernetesVersion: v1.33.0\napiServer:\n  extraArgs:\n${flags.map(flag => `    ${flag}\n`).join('')}`
  const found = check([{ uri, text }], { presets: PRESETS }).map(({ rule }) => rule)
  assert.deepEqual(found, ['apiserver-flags/invalid', 'apiserver-flags/invalid'])
})
