import { atValue } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../rule.ts'
import { writePortCorrection } from '../../diagnosis/corrections.ts'
import { diagnosePorts } from '../../diagnosis/port.ts'
import { allPolicyRules } from '../../parts.ts'
import type { PolicyContext } from '../../policy-context.ts'

export default defineCheck<PolicyContext>()({
  messages: {
    spare:
      'Port {port} has no effect: it is the port of Service "{name}". This rule already allows {target}, the port of its pods.',
    service: 'Port {port} never matches: it is the port of Service "{name}". Use {target}, the port of its pods.',
  },
  check(context, { report }) {
    for (const mistake of allPolicyRules(context.policy).flatMap(rule => diagnosePorts(rule, context))) {
      const { type, port, meant, isCertain } = mistake
      const at = atValue([...port.path, 'port'])
      const data = { port: Number(port.port), name: meant.service.name, target: meant.number }
      const fix = { title: `Change to ${meant.number}`, preferred: isCertain, changes: [writePortCorrection(mistake)] }
      if (type === 'spare' && isCertain) report(type, at, data, { severity: 'hint' })
      if (type === 'service') report(type, at, data, { ...(!isCertain && { severity: 'information' }), fixes: [fix] })
    }
  },
})
