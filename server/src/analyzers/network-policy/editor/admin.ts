import type { KubernetesObject } from '../../../objects/object.ts'
import { readLabelSelector } from '../../../objects/selectors.ts'
import { createReader } from '../../../objects/struct-reader.ts'
import { nodeAt } from '../../../yaml/locate.ts'
import type { Path } from '../../../yaml/path.ts'
import type { Editing, Template } from '../../contract/editing.ts'
import { createClusterContext } from '../analysis/policy-context.ts'
import { CONDITION } from './templates.ts'
import type { SelectorPlace } from './values/selectable-objects.ts'
import { CIDRS, suggestMatchLabelsKeys, suggestSelectorValues } from './values/values.ts'

/** Duplicated in snippets/network-policy.json. */
const ADMIN_TEMPLATE: Template = {
  label: 'ClusterNetworkPolicy, protect a namespace',
  documentation: 'Blocks traffic from pods in other namespaces, whatever NetworkPolicies allow.',
  snippet: `apiVersion: policy.networking.k8s.io/v1alpha2
kind: ClusterNetworkPolicy
metadata:
  name: protect-\${1:shop}
spec:
  tier: Admin
  priority: \${2:10}
  subject:
    namespaces:
      matchLabels:
        kubernetes.io/metadata.name: \${1:shop}
  ingress:
    - name: same-namespace
      action: Pass
      from:
        - namespaces:
            matchLabels:
              kubernetes.io/metadata.name: \${1:shop}
    - name: other-namespaces
      action: Deny
      from:
        - namespaces: {}
`,
}

const SELECTORS = ['subject', 'ingress.from', 'egress.to'].flatMap(peer =>
  ['namespaces', 'nodes', 'pods.namespaceSelector', 'pods.podSelector'].map(
    selectorField => `spec.${peer}.${selectorField}`,
  ),
)

const SNIPPETS = Object.fromEntries(SELECTORS.map(selector => [`${selector}.matchExpressions`, CONDITION]))

export const editing: Partial<Editing> = {
  templates: [ADMIN_TEMPLATE],
  snippets: () => SNIPPETS,
  selectsByLabels: true,
  keys: (object, { path }, { deployed }) =>
    suggestMatchLabelsKeys(selectorPlace(object, path), deployed?.().memo(createClusterContext)),
  values: (object, { path }, { deployed }) =>
    path.at(-2) === 'networks'
      ? CIDRS
      : suggestSelectorValues(object, path, selectorPlace(object, path), deployed?.().memo(createClusterContext)),
}

function selectorPlace({ document, path: objectPath }: KubernetesObject, path: Path): SelectorPlace | undefined {
  const i = path.findIndex(
    (step, i) => i > objectPath.length && (step === 'matchLabels' || step === 'matchExpressions'),
  )
  if (i < 0 || path[i - 1] === 'nodes') return undefined
  const sibling = [...path.slice(0, i - 1), 'namespaceSelector']
  const within = readLabelSelector(createReader(nodeAt(document.root, sibling), sibling))
  return { of: path[i - 1] === 'podSelector' ? 'pods' : 'namespaces', within, rest: path.slice(i) }
}
