import { isFromChart } from '../../../workloads/release.ts'
import { atKey } from '../../../yaml/path.ts'
import { defineRule } from '../../rule.ts'
import type { DriverReviewContext } from '../driver-review-context.ts'
import { exampleDriver } from '../example.ts'

const HEAD = `  attachRequired: false
`

const HOOK = 'helm.sh/hook'

export default defineRule<DriverReviewContext>()({
  id: 'csi/helm-hook-annotations',
  severity: 'hint',
  docs: {
    finds: 'Annotations for Helm hooks in a manifest outside of a chart.',
    why: 'Only Helm reads them. With kubectl or kustomize they have no effect: the object is neither deleted before an upgrade nor kept. Usually the file was copied from a chart.',
    ignores: 'Templates, files below "templates/", and the output of "helm template".',
    fixes: 'Removes the hook annotations.',
    bad: exampleDriver(HEAD).replace('spec:', '  annotations:\n    helm.sh/hook: pre-install,pre-upgrade\nspec:'),
    good: exampleDriver(HEAD),
  },
  messages: {
    plain: 'This annotation has no effect in a plain manifest: only Helm runs hooks.',
  },
  check({ object, driver: { metadata } }, { report }) {
    if (object.document.template || isFromChart(object) || !metadata.annotations.has(HOOK)) return
    const hooks = [...metadata.annotations.keys()].filter(key => key.startsWith(HOOK))
    const path = [...metadata.path, 'annotations']
    const isAll = hooks.length === metadata.annotations.size
    const changes = isAll
      ? [{ op: 'remove', path } as const]
      : hooks.map(key => ({ op: 'remove', path: [...path, key] }) as const)
    report('plain', atKey([...path, HOOK]), {}, { fixes: [{ title: 'Remove the hook annotations', changes }] })
  },
})
