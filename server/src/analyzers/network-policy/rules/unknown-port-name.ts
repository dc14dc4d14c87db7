import { portNameProblem } from '../../../kubernetes/names.ts'
import { findNearestWord } from '../../../kubernetes/nearest.ts'
import { atEntry, atValue } from '../../../yaml/path.ts'
import { joinDocuments } from '../../access-lists/examples.ts'
import { defineCheck, defineRule } from '../../contract/rule.ts'
import { formatShortList, unquoted } from '../../shared/quoting.ts'
import { listNamedPorts } from '../analysis/named-ports.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import { protocolOfPort } from '../model/defaults.ts'
import { WEB_DEPLOYMENT, webPortPolicyExample } from './example.ts'

const unknownName = defineCheck<PolicyContext>()({
  messages: {
    none: 'This port allows nothing: no container of these pods has a port named "{name}".',
    known:
      'This port allows nothing: no container of these pods has a port named "{name}". Their named ports: {known}.',
  },
  check(context, { report }) {
    for (const { port, name, listed, ports, wide } of listNamedPorts(context)) {
      if (ports.some(containerPort => containerPort.name === name)) continue
      const known = [
        ...new Set(ports.flatMap(containerPort => (containerPort.name === '' ? [] : [containerPort.name]))),
      ]
      const suggestion = findNearestWord(
        name,
        known.filter(portName => portNameProblem(portName) === undefined),
      )
      const path = [...port.path, 'port']
      // "https" next to "http" is not a typo, but a port that is disabled.
      const isSpare = suggestion !== undefined && listed.has(suggestion)
      const fixes =
        suggestion === undefined || isSpare
          ? []
          : [
              {
                title: `Change to ${suggestion}`,
                preferred: !wide,
                changes: [{ op: 'set' as const, path, value: suggestion }],
              },
            ]
      report(
        known.length > 0 ? 'known' : 'none',
        atValue(path),
        { name, known: formatShortList(known, unquoted) },
        { ...(wide && { severity: 'information' }), ...(isSpare && { severity: 'hint' }), fixes },
      )
    }
  },
})

const otherProtocol = defineCheck<PolicyContext>()({
  messages: {
    other: 'This port allows nothing: "{name}" is {had} on these pods, not {protocol}.',
  },
  check(context, { report }) {
    for (const { port, name, ports } of listNamedPorts(context)) {
      const protocol = protocolOfPort(port)
      const [first, ...more] = [
        ...new Set(
          ports.filter(containerPort => containerPort.name === name).map(containerPort => containerPort.protocol),
        ),
      ]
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

export default defineRule<PolicyContext>()({
  id: 'netpol/unknown-port-name',
  severity: 'warning',
  docs: {
    finds: "A named port that matches none of the pods' container ports.",
    why: 'A port name refers to a container port: of the selected pods for ingress, of the destination pods for egress. Name and protocol must both match, and a port without a protocol is TCP. Otherwise the port allows nothing. Port names of a Service do not count.',
    exceptions: [
      'Pods that are not in the checked files, and pods partly written by a template. If the rule applies to all pods of a namespace, an unknown name is information, because the files may not contain all of them. If the rule also lists the similar name that the pods have, it is a hint.',
    ],
    fixes: 'Changes the name to the one that was probably intended, or the protocol to that of the port.',
    bad: joinDocuments(webPortPolicyExample('htpp\n      - port: control'), WEB_DEPLOYMENT),
    good: joinDocuments(webPortPolicyExample('http\n      - port: control', 'UDP'), WEB_DEPLOYMENT),
  },
  checks: [unknownName, otherProtocol],
})
