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
    finds: 'A change to an immutable field of an existing CSIDriver.',
    why: 'The fields attachRequired and volumeLifecycleModes are immutable. Before Kubernetes 1.30, podInfoOnMount and fsGroupPolicy are also immutable. If you change an immutable field, kube-apiserver rejects the whole update of the CSIDriver, so kubectl apply and helm upgrade fail.\n\nRemoving a field resets it to its default, which counts as a change if the field had another value. Reordering volumeLifecycleModes also counts as a change.',
    fixes: "The quick fix restores the field's previous value.",
    exceptions: [
      'Whichrule has no earlier version of the file to compare with. On the command line, name an earlier version with an option such as --baseline git:HEAD.',
    ],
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
