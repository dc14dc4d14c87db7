import { atValue } from '../../../yaml/path.ts'
import { joinDocuments } from '../../access-lists/examples.ts'
import { defineRule } from '../../contract/rule.ts'
import { writePortCorrection } from '../analysis/diagnosis/corrections.ts'
import { diagnosePorts } from '../analysis/diagnosis/port.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import { allPolicyRules } from '../model/parts.ts'
import { WEB_DEPLOYMENT, webPortPolicyExample, webServiceExample } from './example.ts'

export default defineRule<PolicyContext>()({
  id: 'netpol/wrong-port',
  severity: 'warning',
  docs: {
    finds: "A rule that opens the wrong port, so the target port of the pods' Service stays closed.",
    why: 'Kubernetes accepts any number. The rule then allows nothing that the pods serve, and their clients time out.',
    exceptions: [
      'Programs listen on ports that they do not declare. So a port is only reported if it differs from the closed one by a single digit or two swapped ones, or if no rule allows any port of the Service. An ingress port is not a typo of a port that another policy already lists for the pods. Also ignored are numbers that occur anywhere in the workload, its ConfigMaps or the values of its chart, rules for a whole namespace, and namespaces with objects that are not in the checked files.',
    ],
    fixes: 'Changes the port to that of the pods.',
    bad: joinDocuments(webPortPolicyExample(8008), WEB_DEPLOYMENT, webServiceExample()),
    good: joinDocuments(webPortPolicyExample(8080), WEB_DEPLOYMENT, webServiceExample()),
  },
  messages: {
    typo: '{kind} "{name}" has no port {port}. Did you mean {meant}, to which Service "{service}" sends?',
    closed: '{kind} "{name}" has no port {port}. Service "{service}" sends to {meant}, which no rule allows.',
  },
  check(context, { report }) {
    const mistakes = allPolicyRules(context.policy).flatMap(rule => diagnosePorts(rule, context))
    // Report only the first "closed" mistake, because one corrected port already opens the pods.
    const isOnlyClosed = mistakes.every(({ type }) => type === 'closed')
    const reported = isOnlyClosed ? mistakes.slice(0, 1) : mistakes.filter(({ type }) => type === 'typo')
    for (const mistake of reported) {
      const { port, meant } = mistake
      const { pod, service, number } = meant
      const data = { kind: pod.kind, name: pod.name, port: Number(port.port), meant: number, service: service.name }
      const isTypo = mistake.type === 'typo'
      const fixes = [{ title: `Change to ${number}`, preferred: isTypo, changes: [writePortCorrection(mistake)] }]
      report(isTypo ? 'typo' : 'closed', atValue([...port.path, 'port']), data, { fixes })
    }
  },
})
