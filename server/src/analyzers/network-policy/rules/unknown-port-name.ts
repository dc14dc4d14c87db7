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
    why:
      "In an ingress rule, a port name refers to a container port of the policy's own pods. In an egress rule, it refers to a container port of the destination pods. The port names of a Service do not count. A named port allows nothing unless both its name and its protocol match, and the default protocol is TCP.\n\n" +
      'If the rule applies to all pods of a namespace, an unknown name has the severity information, because a pod that is not in the checked files may have that port. The severity is hint if the rule also lists a similar name that the pods do have, such as "http" next to the unknown "https".',
    exceptions: [
      'The pods that should have the port are not in the checked files.',
      "A template that Whichrule cannot render writes part of these pods' definition.",
    ],
    fixes:
      "The quick fix replaces the name with the most similar name of a container port. If only the protocol is wrong, the fix sets the container port's protocol.",
    bad: joinDocuments(webPortPolicyExample('htpp\n      - port: control'), WEB_DEPLOYMENT),
    good: joinDocuments(webPortPolicyExample('http\n      - port: control', 'UDP'), WEB_DEPLOYMENT),
  },
  checks: [unknownName, otherProtocol],
})
