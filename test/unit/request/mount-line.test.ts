import assert from 'node:assert/strict'
import { test } from 'vitest'
import { KNOWN_VERSIONS } from '../../../server/src/kubernetes/version.ts'
import { formatRequestTitle } from '../../../server/src/request/line/format-request.ts'
import { parseRequest } from '../../../server/src/request/parse-request.ts'

const lines: [line: string, request: unknown][] = [
  ['mount shop/web-0 volume data', { pod: { namespace: 'shop', name: 'web-0' }, volume: { name: 'data' } }],
  [
    'mount shop/web-0 volume data kubelet 1.34 apiserver v1.35.2 selinux',
    {
      pod: { namespace: 'shop', name: 'web-0' },
      volume: { name: 'data' },
      cluster: { kubelet: '1.34', apiserver: 'v1.35.2' },
      node: { selinux: true },
    },
  ],
]
for (const [line, request] of lines) {
  test(`"${line}" names a pod and its volume`, () => assert.deepEqual(parseRequest(line), { requests: [request] }))
}

for (const [line] of lines) {
  test(`the title of "${line}" is read as the same mount`, () => {
    const { requests: [mount] = [] } = parseRequest(line) as { requests: [never] }
    assert.deepEqual(parseRequest(formatRequestTitle(mount ?? assert.fail())), { requests: [mount] })
  })
}

const odd: [text: string, start: string][] = [
  ['mount', '5: A pod is missing'],
  ['mount web-0 volume data', '6: "web-0" is not a pod.'],
  ['mount shop/web/0 volume data', '6: "shop/web/0" is not a pod.'],
  ['mount shop/web-0', '16: The volume is missing'],
  ['mount shop/web-0 data', '17: Expected "volume", not "data".'],
  ['mount shop/web-0 volume', '23: The volume name is missing.'],
  ['mount shop/web-0 volume data kublet 1.34', '29: Unexpected "kublet". Did you mean "kubelet"?'],
  [
    'mount shop/web-0 volume data at once',
    '29: Unexpected "at" after the volume. Options: apiserver, kubelet, selinux.',
  ],
  ['mount shop/web-0 volume data kubelet', `36: A version is missing after "kubelet". Use ${KNOWN_VERSIONS}.`],
  [
    'mount shop/web-0 volume data kubelet 1.33-1.35',
    `37: "1.33-1.35" is not a supported version. Use ${KNOWN_VERSIONS}.`,
  ],
  ['{pod: {name: a}, volume: {name: v}}', '6: "pod" must be {namespace, name}, with optional pod fields.'],
  [
    '{pod: {namespace: a, name: b}, volume: {name: v, type: inline}}',
    '39: "volume" must be {name}, or {name, type: ephemeral or persistent, driver} with optional volume fields.',
  ],
  [
    '{pod: {namespace: a, name: b}, volume: {name: v}, cluster: {kubelet: "1.9"}}',
    `59: "cluster" must be {apiserver, kubelet} with versions from ${KNOWN_VERSIONS}.`,
  ],
]
for (const [text, start] of odd) {
  test(`"${text}" is rejected: ${start}`, () => {
    const parsed = parseRequest(text)
    assert.ok('problem' in parsed)
    const { message, offset } = parsed.problem
    assert.equal(`${offset}: ${message}`.slice(0, start.length), start)
  })
}
