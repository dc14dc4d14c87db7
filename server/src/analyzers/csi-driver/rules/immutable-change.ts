import { formatMinor } from '../../../kubernetes/version.ts'
import type { Change } from '../../../yaml/change.ts'
import { defineRule } from '../../contract/rule.ts'
import { fieldErrorToVerdict } from '../../validation/rejection.ts'
import type { DriverRuleContext } from '../analysis/driver-context.ts'
import { type CsiDriver, driverFieldPath, driverSpecPath } from '../model/model.ts'
import type { ImmutableField } from '../validate/faults.ts'
import { MUTABLE_SINCE } from '../validate/validate-changes.ts'

/** The file after the change. */
const AFTER = `apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: files.csi.example.com
spec:
  attachRequired: false
  volumeLifecycleModes: [Persistent, Ephemeral]
  podInfoOnMount: true
`

export default defineRule<DriverRuleContext>()({
  id: 'csi/immutable-change',
  severity: 'error',
  docs: {
    finds: 'A change to an immutable field of an existing object.',
    why: 'attachRequired and volumeLifecycleModes are immutable; before Kubernetes 1.30, so are podInfoOnMount and fsGroupPolicy. kubectl apply and helm upgrade fail, and the other changes are not applied either. Removing a field changes it to its default, and a different order of the modes is also a change.',
    fixes: 'Restores the previous value.',
    exceptions: ['Files without a baseline to compare with.'],
    before: AFTER.replace(', Ephemeral', ''),
    bad: AFTER,
    good: AFTER.replace(', Ephemeral', ''),
  },
  messages: {
    changed:
      'kube-apiserver rejects the change: {field} is immutable (it was {before}). Delete and recreate the CSIDriver; running pods keep their volumes.',
    sometime:
      'kube-apiserver rejects the change: {field} (it was {before}) is immutable before Kubernetes {since}. Delete and recreate the CSIDriver.',
  },
  check({ errors, driver, serving: { old } }, { report }) {
    for (const error of errors) {
      if (error.fault !== 'changed' || !old) continue
      const { field, before, at } = error
      const since = SINCE[field]
      const fixes = [{ title: `Keep ${field} as it was`, changes: [restoreField(field, driver, old)] }]
      const data = { field, before, since: since ?? '' }
      report(since ? 'sometime' : 'changed', at, data, { fixes, apiServer: fieldErrorToVerdict(error) })
    }
  },
})

const SINCE: Partial<Record<ImmutableField, string>> = {
  podInfoOnMount: formatMinor(MUTABLE_SINCE),
  fsGroupPolicy: formatMinor(MUTABLE_SINCE),
}

/** Returns the change that restores a field's old value, or removes the field if it was unset. */
function restoreField(field: ImmutableField, driver: CsiDriver, old: CsiDriver): Change {
  const path = driverFieldPath(driver, field)
  const value = old[field]
  if (value === undefined || !old.given.has(field)) return { op: 'remove', path }
  if (driver.given.has(field)) return { op: 'set', path, value }
  return { op: 'insert', path: driverSpecPath(driver), key: field, value }
}
