import { minorMeetsConstraint } from '../../../kubernetes/helm-constraint.ts'
import { formatMinor, type Minor, OLDEST } from '../../../kubernetes/version.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { createNodeLocator } from '../../../yaml/locate.ts'
import { atEntry, atKey, atValue, type Path } from '../../../yaml/path.ts'
import { defineRule } from '../../contract/rule.ts'
import { quoteIfNeeded } from '../../shared/quoting.ts'
import { findFieldTemplateGuards } from '../analysis/advice-parts.ts'
import type { DriverRuleContext } from '../analysis/driver-context.ts'
import { driverFieldPath } from '../model/model.ts'
import { unknownSpecFieldVerdict } from '../validate/header.ts'

const HEAD = `apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: vault.csi.example.com
spec:
  attachRequired: false
  podInfoOnMount: true
  volumeLifecycleModes: [Ephemeral]
  requiresRepublish: true
  tokenRequests:
    - audience: vault
`

const FIELD = 'serviceAccountTokenInSecrets'

export default defineRule<DriverRuleContext>()({
  id: 'csi/token-in-secrets-unknown',
  severity: 'error',
  docs: {
    finds:
      'A CSIDriver that sets serviceAccountTokenInSecrets, although it may be installed on a cluster before Kubernetes 1.35.',
    why: 'Before Kubernetes 1.35, the field serviceAccountTokenInSecrets does not exist, so kubectl apply fails. With Helm and other clients that validate less strictly, kube-apiserver accepts the object and drops the field. The kubelet then still passes the tokens in the volume_context field of the CSI request. A driver that reads only the request\'s "secrets" field does not find them.\n\nIn a Helm chart, the field is also reported as a warning if kubeVersion in Chart.yaml allows a version before 1.35.',
    exceptions: [
      'The chart sets the field only inside a condition on the Kubernetes version.',
      'The chart has a separate value that enables the field, so users of older clusters can leave the field out and still use tokenRequests.',
    ],
    fixes:
      "The quick fix removes the field. If the problem is the chart's kubeVersion, the quick fix instead wraps the field in a check for Kubernetes 1.35 or later.",
    version: '1.34',
    bad: `${HEAD}  ${FIELD}: true
`,
    good: HEAD,
  },
  messages: {
    unknown:
      'kubectl rejects the object: serviceAccountTokenInSecrets needs Kubernetes 1.35 or later. With other clients the field is dropped and tokens stay in volume_context.',
    chart:
      'Kubernetes {oldest} drops this field, but chart {chart} supports that version ({kubeVersion}). Add the condition semverCompare ">=1.35.0-0".',
  },
  check(context, { report }) {
    const { tooNew, driver, object } = context
    const path = driverFieldPath(driver, FIELD)
    if (tooNew.includes(FIELD)) {
      const fixes = [{ title: `Remove ${FIELD}`, changes: [{ op: 'remove', path } as const] }]
      return report('unknown', atKey(path), {}, { fixes, apiServer: unknownSpecFieldVerdict(FIELD) })
    }
    const chart = driver.given.has(FIELD) && context.chart?.()
    if (!chart || isGuarded(context)) return
    const oldest = BEFORE.find(minor => minorMeetsConstraint(minor, chart.kubeVersion))
    if (oldest === undefined) return
    const { name, kubeVersion } = chart
    const at = atValue([...chart.object.path, 'kubeVersion'])
    const related = [{ at, object: chart.object, message: 'The versions that the chart supports.' }]
    const data = { chart: quoteIfNeeded(name), kubeVersion: quoteIfNeeded(kubeVersion), oldest: formatMinor(oldest) }
    report('chart', atKey(path), data, { severity: 'warning', related, fixes: versionGuardFixes(object, path) })
  },
})

/** Versions without the field. */
const BEFORE: readonly Minor[] = Array.from({ length: 35 - OLDEST }, (_, i) => OLDEST + i)

/**
 * Checks whether a template condition guards the field: a check of the Kubernetes version, or a chart value that does
 * not also guard tokenRequests.
 */
function isGuarded(context: DriverRuleContext): boolean {
  const shared = findFieldTemplateGuards(context, 'tokenRequests')
  return findFieldTemplateGuards(context, FIELD).some(
    condition => condition.includes('.KubeVersion') || (condition.includes('.Values') && !shared.includes(condition)),
  )
}

/**
 * Returns a fix that wraps the field in a semverCompare condition. Empty if the field shares its line with other
 * content, as in a flow mapping.
 */
function versionGuardFixes({ document }: KubernetesObject, path: Path): FixPlan[] {
  const { text, root } = document
  const { start, end } = createNodeLocator(root).spanOf(atEntry(path))
  const lineStart = text.lastIndexOf('\n', start - 1) + 1
  const newLine = text.includes('\r\n') ? '\r\n' : '\n'
  const next = text.indexOf(newLine, end)
  const lineEnd = next < 0 ? text.length : next
  const indent = text.slice(lineStart, start)
  if (!isAlone(indent, text.slice(end, lineEnd))) return []
  const before = `${indent}{{- if semverCompare ">=1.35.0-0" .Capabilities.KubeVersion.Version }}${newLine}`
  return [
    {
      title: 'Add a condition on Kubernetes 1.35',
      preferred: true,
      changes: [],
      edits: [
        { span: { start: lineStart, end: lineStart }, newText: before },
        { span: { start: lineEnd, end: lineEnd }, newText: `${newLine}${indent}{{- end }}` },
      ],
    },
  ]
}

/** Checks that a field has only indentation before it and at most a comment after it. */
const isAlone = (before: string, after: string): boolean => before.trim() === '' && /^[ \t]*(?:#.*)?$/.test(after)
