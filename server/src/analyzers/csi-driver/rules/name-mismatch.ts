import { isDns1123Subdomain } from '../../../kubernetes/names.ts'
import { findNearestWord } from '../../../kubernetes/nearest.ts'
import { atValue } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { defineRule } from '../../contract/rule.ts'
import { quoteIfNeeded } from '../../shared/quoting.ts'
import type { DriverRuleContext } from '../analysis/driver-context.ts'
import { exampleDriver } from './example.ts'

const CLASS = `---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: fast
provisioner: disk.csi.example.com
`

const SPEC = `  attachRequired: true
  fsGroupPolicy: File
`

export default defineRule<DriverRuleContext>()({
  id: 'csi/name-mismatch',
  severity: 'warning',
  docs: {
    finds: 'A CSIDriver that nothing uses, while the files refer to a driver with a similar name.',
    why: "Kubernetes finds a volume's CSIDriver object by the exact driver name. If the names differ, Kubernetes behaves as if the CSIDriver did not exist. It then tries to attach the driver's volumes, passes neither pod information nor tokens to the driver, and rejects inline volumes.",
    exceptions: [
      "An object in the checked files, such as a StorageClass or the driver's DaemonSet, uses the CSIDriver's exact name.",
      'The checked files use no similar driver name, or the similar name has a CSIDriver of its own.',
    ],
    fixes: 'The quick fix renames the CSIDriver to the name that the other objects use.',
    bad: exampleDriver(SPEC, 'disks.csi.example.com') + CLASS,
    good: exampleDriver(SPEC, 'disk.csi.example.com') + CLASS,
  },
  messages: {
    near: 'This CSIDriver has no effect: nothing in {source} uses the name {name}. Did you mean {suggestion}, as in {by}?',
  },
  check({ driver: { metadata }, clusterContext }, { report }) {
    const { name, path } = metadata
    if (!clusterContext || name === '' || hasPlaceholder(name)) return
    const { uses, plugins, drivers } = clusterContext
    if (uses.has(name) || plugins.of(name).length > 0) return
    const others = [...uses.keys(), ...plugins.registered].filter(
      otherName => !drivers.has(otherName) && isDns1123Subdomain(otherName),
    )
    const suggestion = findNearestWord(name, others)
    if (suggestion === undefined) return
    const [use] = uses.get(suggestion) ?? []
    const [plugin] = plugins.of(suggestion)
    const by =
      use?.title ?? (plugin ? `${plugin.workload.kind} ${quoteIfNeeded(plugin.workload.name)}` : 'another object')
    const relatedPlace = use ?? (plugin && { object: plugin.workload.object, at: atValue(plugin.path) })
    const at = atValue([...path, 'name'])
    const fix = {
      title: `Change to ${quoteIfNeeded(suggestion)}`,
      changes: [{ op: 'set', path: at.path, value: suggestion } as const],
    }
    const related = relatedPlace
      ? [{ at: relatedPlace.at, object: relatedPlace.object, message: 'The name in use.' }]
      : []
    report(
      'near',
      at,
      { name: quoteIfNeeded(name), by, suggestion: quoteIfNeeded(suggestion) },
      { fixes: [fix], related },
    )
  },
})
