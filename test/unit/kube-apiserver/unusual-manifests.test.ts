import assert from 'node:assert/strict'
import { it } from 'vitest'
import { check } from '../../../server/src/index.ts'
import { PRESETS } from '../../../server/src/rules/presets.ts'
import { withEdits } from '../../support/ranges.ts'

const pod = (command: string, more = '') => `apiVersion: v1
kind: Pod
metadata: {name: kube-apiserver}
spec:
  volumes: [{name: a, emptyDir: {}}]
  containers:
    - {name: server, command: [${command}], volumeMounts: [{name: a, mountPath: /a}]}
${more}`

const kubeadm = (args: string, volumes = '') => `apiVersion: kubeadm.k8s.io/v1beta${args.startsWith('[') ? 4 : 3}
kind: ClusterConfiguration
apiServer:
  extraArgs: ${args}
  extraVolumes: [${volumes}]
`

const kind = (...patches: string[]) => `apiVersion: kind.x-k8s.io/v1alpha4
kind: Cluster
kubeadmConfigPatches: ${JSON.stringify(patches)}
nodes: [{role: control-plane}, {role: worker, extraMounts: [{hostPath: a, containerPath: /a}]}]
`

const volume = (name: string, path: string) =>
  `{name: ${name}, hostPath: /a, mountPath: "${path}", pathType: Directory},`
const POLICY = 'audit-policy-file: /etc/kubernetes/pki/policy.yaml'
const IN_A = '{audit-policy-file: /a/policy.yaml, audit-log-path: "-"}'
const USES_A = 'kube-apiserver, --audit-policy-file=/a/policy.yaml, --audit-log-path=/a/log'
const OTHER = '    - {name: other, volumeMounts: [{name: a, mountPath: /b}]}\n'

/** A server, the rule that reports it, and whether it has a fix. */
const CASES: Record<string, [text: string, rule?: string, hasFix?: true]> = {
  'a variable': [pod('kube-apiserver, --audit-log-maxage=$(DAYS), --audit-log-maxsize, $(SIZE)')],
  'an init container': [pod(USES_A, `  initContainers:\n${OTHER}`)],
  'a sidecar': [pod(USES_A, OTHER)],
  'a wrapper': [pod('tini, --, kube-apiserver, --audit-log-maxage=x'), 'invalid'],
  'templated mounts': [kubeadm(IN_A, volume('a', '{{ .a }}') + volume('b', '{{ .b }}'))],
  'templated arguments': [kubeadm(`\n    ${POLICY}\n{{ .more | indent 4 }}`)],
  'a device as its log': [kubeadm(`{${POLICY}, audit-log-path: /dev/stdout}`)],
  'a folder as its log': [kubeadm(`{${POLICY}, audit-log-path: /a}`, volume('a', '/a')), 'log-not-kept'],
  'a log in the root': [kubeadm(`{${POLICY}, audit-log-path: /log}`), 'log-not-kept'],
  'a number in a list': [kubeadm('[{name: audit-log-maxage, value: 30}]'), 'invalid-manifest', true],
  'a word in a list': [kubeadm('[--audit-log-maxage=3]'), 'invalid-manifest'],
  'a mount without a volume': [pod(USES_A.replace('/a/log', '-')).replace('name: a', 'name: b'), 'file-not-mounted'],
  'a null value': [kubeadm('{audit-log-path: null}')],
  'dashes in a name': [kubeadm('{--audit-log-maxage: "3"}'), 'invalid'],
  'its own ca-certs': [kubeadm('{}', volume('ca-certs', '/etc/ssl/certs'))],
  'a repeated volume name': [kubeadm(IN_A, volume('a', '/a') + volume('a', '/b')), 'file-not-mounted', true],
  'an invalid flag of a missing log': [kubeadm(`{${POLICY}, audit-log-mode: x}`), 'nothing-logged'],
  'half of a log': [
    kubeadm(`{${POLICY}, audit-log-path: "", audit-log-maxage: "9"}`, volume('a', '/var/log/kubernetes/audit')),
    'nothing-logged',
    true,
  ],
  'two patches': [kind(kubeadm('{audit-log-path: "-"}'), kubeadm(`{${POLICY}}`))],
  'a policy only on a worker': [kind(kubeadm(IN_A, volume('a', '/a'))), 'file-not-mounted', true],
}

const problemsOf = (text: string) =>
  check([{ uri: 'server.yaml', text }], { presets: PRESETS }).filter(({ severity }) => severity !== 'hint')

for (const [name, [text, rule, hasFix = false]] of Object.entries(CASES))
  it(`A kube-apiserver with ${name}`, () => {
    const found = problemsOf(text)
    assert.deepEqual(
      found.map(one => one.rule),
      rule ? [`apiserver-flags/${rule}`] : [],
    )
    const fixes = found.flatMap(one => one.fixes)
    assert.equal(fixes.length > 0, hasFix)
    for (const { edits } of fixes) assert.deepEqual(problemsOf(withEdits(text, edits)), [])
  })
