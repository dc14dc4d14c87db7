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
    why: "Some CSIDriver fields need a feature gate. If the gate is disabled, kube-apiserver accepts the object without a warning, but does not store the field. If your cluster enables the gate, also enable it in Whichrule's featureGates setting.",
    exceptions: [
      'The field is set to its default value, so dropping it changes nothing.',
      'The field is inside a conditional block of a template that Whichrule has not rendered.',
    ],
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
