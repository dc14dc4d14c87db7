import { formatMinor } from '../../../kubernetes/version.ts'
import type { Schema } from '../../../objects/schema-terms.ts'
import { atEntry } from '../../../yaml/path.ts'
import { defineRule } from '../../contract/rule.ts'
import { findFieldTemplateGuards } from '../analysis/advice-parts.ts'
import type { DriverRuleContext } from '../analysis/driver-context.ts'
import { driverFieldPath } from '../model/model.ts'
import { specFields } from '../model/schema.ts'
import { listDroppedDriverFields } from '../model/stored.ts'
import { exampleDriver } from './example.ts'

export default defineRule<DriverRuleContext>()({
  id: 'csi/feature-gate-off',
  severity: 'information',
  docs: {
    finds: 'A field that the API server drops, because its feature gate is off.',
    why: 'The API server accepts the object without a warning, but does not store the field.',
    exceptions: ['Fields that are set to their default, and fields in a condition of a template.'],
    version: '1.34',
    bad: exampleDriver('  nodeAllocatableUpdatePeriodSeconds: 60\n'),
    good: exampleDriver('  attachRequired: false\n'),
  },
  messages: {
    dropped:
      'kube-apiserver {version} drops this field, because the feature gate {gate} is off. If the cluster has it on, set it in featureGates.',
  },
  check(context, { report, version }) {
    const { driver, serving } = context
    for (const field of listDroppedDriverFields(driver, serving)) {
      const { 'x-gate': gate, default: unset }: Schema = specFields[field]
      if (!gate || driver[field] === unset || findFieldTemplateGuards(context, field).length > 0) continue
      report('dropped', atEntry(driverFieldPath(driver, field)), { gate, version: formatMinor(version) })
    }
  },
})
