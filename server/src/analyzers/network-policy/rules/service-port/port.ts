import { atValue } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../contract/rule.ts'
import { joinShortList, unquoted } from '../../../shared/quoting.ts'
import { writePortCorrection } from '../../analysis/diagnosis/corrections.ts'
import { diagnosePorts, type PortMistake } from '../../analysis/diagnosis/port.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { allPolicyRules } from '../../model/parts.ts'

export default defineCheck<PolicyContext>()({
  messages: {
    spare:
      'Port {port} has no effect: it is the port of Service "{name}". This rule already allows {target}, the port of its pods.',
    service: 'Port {port} never matches: it is the port of Service "{name}". Use {target}, the port of its pods.',
    several: 'Port {port} never matches: it is the port of several Services. Use the port of the pods: {targets}.',
  },
  check(context, { report }) {
    const allMistakes = allPolicyRules(context.policy).flatMap(rule => diagnosePorts(rule, context))
    for (const [port, mistakes] of Map.groupBy(allMistakes, mistake => mistake.port)) {
      const mistake = mistakes.find(({ type }) => type === 'spare') ?? mistakes[0]
      if (!mistake) continue
      const { type, meant, isCertain } = mistake
      const at = atValue([...port.path, 'port'])
      const data = { port: Number(port.port), name: meant.service.name, target: meant.number }
      if (type === 'spare' && isCertain) report(type, at, data, { severity: 'hint' })
      if (type !== 'service') continue
      const fixes = mistakes.map(candidate => ({
        title: `Change to ${candidate.meant.number}`,
        preferred: isCertain && mistakes.length === 1,
        changes: [writePortCorrection(candidate)],
      }))
      const details = { ...(!isCertain && { severity: 'information' as const }), fixes }
      if (mistakes.length === 1) report(type, at, data, details)
      else report('several', at, { port: data.port, targets: formatTargets(mistakes) }, details)
    }
  },
})

const formatTargets = (mistakes: readonly PortMistake[]): string =>
  joinShortList(
    mistakes.map(({ meant }) => `${meant.number} for "${meant.service.name}"`),
    'or',
    unquoted,
  )
