import { deref, fieldOf } from '../../yaml/fields.ts'
import type { MappingNode } from '../../yaml/tree.ts'
import { defineAnalyzer } from '../analyzer.ts'
import { schemaOf } from '../schemas.ts'
import { analyze } from './analyze.ts'
import { driverChanges } from './diff.ts'
import { type DriverRuleContext, driverRuleContextOf } from './driver-context.ts'
import { editing } from './editor/editing.ts'
import { mountExplainer } from './explain/explain.ts'
import { mountObstacle } from './obstacle.ts'
import { driverReferences } from './references.ts'
import { driverRisks } from './risks.ts'
import { rules } from './rules/index.ts'
import { applyDriverDefaults } from './stored.ts'

/** What Kubernetes does for the volumes of a CSI driver, and what the driver gets. */
export default defineAnalyzer<DriverRuleContext>({
  id: 'csi-driver',
  title: 'Mount',
  group: 'storage.k8s.io',
  kinds: ['CSIDriver'],
  detection: {
    words: ['attachRequired', 'podInfoOnMount', 'volumeLifecycleModes', 'fsGroupPolicy'],
    looksLike,
  },
  rules,
  read(object, context) {
    const analysis = analyze(object, context)
    return { model: driverRuleContextOf(object, analysis, context), findings: analysis.findings }
  },
  risks: driverRisks,
  editing,
  questions: {
    explain: mountExplainer,
    diff: driverChanges,
    obstacle: mountObstacle,
  },
  relations: {
    // There are few CSIDrivers, and each can determine which driver a nearby workload belongs to.
    partitionKey: () => '',
    references: driverReferences,
  },
  storage: {
    clusterScopedKinds: ['CSIDriver'],
    applyDefaults(object, context) {
      const { model, serving, rejected } = analyze(object, context)
      const schema = schemaOf('csi-driver', context.version)
      return schema && !model.incomplete && !rejected ? applyDriverDefaults(object, model, schema, serving) : undefined
    },
  },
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
