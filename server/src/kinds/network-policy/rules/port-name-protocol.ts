import { atEntry } from '../../../yaml/path.ts'
import { joinDocuments } from '../../access-lists/examples.ts'
import { defineRule } from '../../rule.ts'
import { protocolOf } from '../defaults.ts'
import { WEB_DEPLOYMENT, webPortPolicy } from '../example.ts'
import { namedPorts } from '../named-ports.ts'
import type { PolicyContext } from '../policy-context.ts'

export default defineRule<PolicyContext>()({
  id: 'netpol/port-name-protocol',
  severity: 'warning',
  docs: {
    finds: 'A named port that the pods have only with another protocol.',
    why: 'Name and protocol must both match, and a port without a protocol is TCP. Otherwise the port allows nothing.',
    ignores: 'Pods that are not in the checked files, and pods partly written by a template.',
    fixes: 'Changes the protocol to that of the port.',
    bad: joinDocuments(webPortPolicy('control'), WEB_DEPLOYMENT),
    good: joinDocuments(webPortPolicy('control', 'UDP'), WEB_DEPLOYMENT),
  },
  messages: {
    other: 'This port allows nothing: "{name}" is {had} on these pods, not {protocol}.',
  },
  check(review, { report }) {
    for (const { port, name, ports } of namedPorts(review)) {
      const protocol = protocolOf(port)
      const [first, ...more] = [...new Set(ports.filter(one => one.name === name).map(one => one.protocol))]
      if (first === undefined || first === protocol || more.includes(protocol)) continue
      const path = [...port.path, 'protocol']
      const change =
        port.protocol === undefined
          ? { op: 'insert' as const, path: port.path, key: 'protocol', value: first }
          : { op: 'set' as const, path, value: first }
      const fix = { title: `Change to ${first}`, preferred: more.length === 0, changes: [change] }
      report('other', atEntry(port.path), { name, protocol, had: [first, ...more].join(' and ') }, { fixes: [fix] })
    }
  },
})
