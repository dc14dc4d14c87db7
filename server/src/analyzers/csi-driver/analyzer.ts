import { deref, fieldOf } from '../../yaml/fields.ts'
import type { MappingNode } from '../../yaml/tree.ts'
import { defineKind } from '../analyzer.ts'
import { schemaOf } from '../schemas.ts'
import { examine } from './analyze.ts'
import { type DriverReviewContext, driverReviewContextOf } from './driver-context.ts'
import { editing } from './editor/editing.ts'
import { mountExplainer } from './explain/explain.ts'
import { driverReferences } from './references.ts'
import { driverRisks } from './risks.ts'
import { rules } from './rules/index.ts'
import { servedDriver } from './stored.ts'

/** What Kubernetes does for the volumes of a CSI driver, and what the driver gets. */
export default defineKind<DriverReviewContext>({
  id: 'csi-driver',
  title: 'Mount',
  group: 'storage.k8s.io',
  kinds: ['CSIDriver'],
  clusterScoped: ['CSIDriver'],
  words: ['attachRequired', 'podInfoOnMount', 'volumeLifecycleModes', 'fsGroupPolicy'],
  rules,
  looksLike,
  read(object, context) {
    const examined = examine(object, context)
    return { model: driverReviewContextOf(object, examined, context), findings: examined.findings }
  },
  risks: driverRisks,
  serve(object, context) {
    const { model, serving, refused } = examine(object, context)
    const schema = schemaOf('csi-driver', context.version)
    return schema && !model.partial && !refused ? servedDriver(object, model, schema, serving) : undefined
  },
  // There are few CSIDrivers, and each can determine which driver a nearby workload belongs to.
  neighbours: () => '',
  editing,
  references: driverReferences,
  explain: mountExplainer,
})

const OWN_FIELDS = ['attachRequired', 'podInfoOnMount', 'volumeLifecycleModes', 'fsGroupPolicy', 'tokenRequests']

/** No other built-in kind has these spec fields. A CSIDriver without any of them is detected by its kind. */
function looksLike(root: MappingNode): boolean {
  const spec = deref(fieldOf(root, 'spec')?.value)
  if (spec?.type === 'mapping' && OWN_FIELDS.some(field => fieldOf(spec, field) !== undefined)) return true
  const kind = deref(fieldOf(root, 'kind')?.value)
  const isNamed = kind?.type === 'scalar' && kind.text === 'CSIDriver'
  return isNamed && (spec === undefined || (spec.type === 'mapping' && spec.entries.length === 0))
}
