import { portNameProblem } from '../../../kubernetes/names.ts'
import { nearest } from '../../../kubernetes/nearest.ts'
import { atValue } from '../../../yaml/path.ts'
import { joinDocuments } from '../../access-lists/examples.ts'
import { defineRule } from '../../rule.ts'
import { WEB_DEPLOYMENT, webPortPolicy } from '../example.ts'
import { namedPorts } from '../named-ports.ts'
import type { PolicyContext } from '../policy-context.ts'

export default defineRule<PolicyContext>()({
  id: 'netpol/unknown-port-name',
  severity: 'warning',
  docs: {
    finds: 'A named port that no container of the pods has.',
    why: 'A port name refers to a container port: of the selected pods for ingress, of the destination pods for egress. Without such a port the rule allows nothing. Port names of a Service do not count.',
    ignores:
      'Pods that are not in the checked files, and pods partly written by a template. If the rule applies to all pods of a namespace, the severity is information, because the files may not contain all of them. If it also lists the similar name that the pods have, the severity is hint.',
    fixes: 'Changes it to the name that was probably intended.',
    bad: joinDocuments(webPortPolicy('htpp'), WEB_DEPLOYMENT),
    good: joinDocuments(webPortPolicy('http'), WEB_DEPLOYMENT),
  },
  messages: {
    none: 'This port allows nothing: no container of these pods has a port named "{name}".',
    known:
      'This port allows nothing: no container of these pods has a port named "{name}". Their named ports: {known}.',
  },
  check(review, { report }) {
    for (const { port, name, listed, ports, wide } of namedPorts(review)) {
      if (ports.some(one => one.name === name)) continue
      const known = [...new Set(ports.flatMap(one => (one.name === '' ? [] : [one.name])))]
      const meant = nearest(
        name,
        known.filter(one => portNameProblem(one) === undefined),
      )
      const path = [...port.path, 'port']
      // "https" next to "http" is not a typo, but a port that is switched off.
      const isSpare = meant !== undefined && listed.has(meant)
      const fixes =
        meant === undefined || isSpare
          ? []
          : [{ title: `Change to ${meant}`, preferred: !wide, changes: [{ op: 'set' as const, path, value: meant }] }]
      report(
        known.length > 0 ? 'known' : 'none',
        atValue(path),
        { name, known: known.slice(0, 5).join(', ') },
        { ...(wide && { severity: 'information' }), ...(isSpare && { severity: 'hint' }), fixes },
      )
    }
  },
})
