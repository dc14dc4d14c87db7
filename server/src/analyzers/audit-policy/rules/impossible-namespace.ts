import { listAnd } from '../../../base/wording.ts'
import { isDns1123Label } from '../../../kubernetes/names.ts'
import { findResourceInGroup, isBuiltInGroup, resourcesInGroup } from '../../../kubernetes/resources.ts'
import { atEntry, atKey, atValue } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { hasPlaceholderInCapitals } from '../../../yaml/template/script-placeholder.ts'
import { auditPolicyExample } from '../../access-lists/examples.ts'
import { defineCheck, defineRule } from '../../contract/rule.ts'
import { replaceListItem } from '../../shared/lists.ts'
import type { AuditPolicy, AuditRule, GroupResources } from '../model/model.ts'

const invalidName = defineCheck<AuditPolicy>()({
  messages: {
    impossible:
      '"{namespace}" is not a valid namespace name, so {effect}. Names have at most 63 lowercase letters, digits and "-".',
  },
  check(policy, { report }) {
    for (const rule of policy.rules) {
      if (!rule.namespaces.some(isImpossible)) continue
      const dead = !rule.incomplete && rule.namespaces.every(isImpossible)
      const effect = dead ? 'this rule matches nothing' : 'this entry matches nothing'
      const list = { path: [...rule.path, 'namespaces'], items: rule.namespaces }
      const taken = new Set(rule.namespaces)
      rule.namespaces.forEach((namespace, index) => {
        if (!isImpossible(namespace)) return
        const suggestion = namespace.trim().toLowerCase().replaceAll('_', '-')
        const isName = isDns1123Label(suggestion) && !taken.has(suggestion)
        report(
          'impossible',
          atValue([...list.path, index]),
          { namespace, effect },
          {
            fixes: isName
              ? [{ title: `Change to "${suggestion}"`, changes: replaceListItem(list, index, [suggestion]) }]
              : [],
          },
        )
      })
    }
  },
})

const isImpossible = (namespace: string): boolean =>
  namespace !== '' &&
  !namespace.includes('*') &&
  !hasPlaceholder(namespace) &&
  !hasPlaceholderInCapitals(namespace) &&
  !isDns1123Label(namespace)

const clusterScopedResource = defineCheck<AuditPolicy>()({
  messages: {
    all: 'Requests for {what} have no namespace, so this rule matches nothing. Remove "namespaces" to match them.',
    some: 'Requests for {what} have no namespace, so this entry matches nothing unless "namespaces" contains "".',
  },
  check(policy, { report }) {
    for (const rule of policy.rules.filter(isLimited)) {
      const namespaces = [...rule.path, 'namespaces']
      const scopedEntries = rule.resources.map(entry => ({ entry, numbers: clusterScoped(entry) }))
      if (scopedEntries.every(({ numbers }) => numbers === 'all')) {
        const title = 'Remove "namespaces" (the rule then matches every such request)'
        const fixes = [{ title, changes: [{ op: 'remove' as const, path: namespaces }] }]
        report('all', atKey(namespaces), { what: listAnd(rule.resources.map(nameOf)) }, { fixes })
        continue
      }
      const title = 'Add "" to "namespaces" (requests without a namespace)'
      const fixes = [{ title, changes: [{ op: 'append' as const, path: namespaces, value: '' }] }]
      for (const { entry, numbers } of scopedEntries) {
        for (const [at, what] of placesOf(entry, numbers)) {
          report('some', at, { what }, { severity: 'information', fixes })
        }
      }
    }
  },
})

const isLimited = ({ namespaces, resources, incomplete }: AuditRule): boolean =>
  !incomplete &&
  resources.length > 0 &&
  namespaces.length > 0 &&
  !namespaces.some(name => name === '' || hasPlaceholder(name))

const nameOf = ({ group, resources }: GroupResources): string =>
  resources.length > 0 ? resources.join(', ') : `everything in ${group}`

function placesOf(entry: GroupResources, numbers: number[] | 'all') {
  if (numbers === 'all' && entry.resources.length === 0) return [[atEntry(entry.path), nameOf(entry)] as const]
  const each = numbers === 'all' ? entry.resources.keys() : numbers
  return [...each].map(i => [atValue([...entry.path, 'resources', i]), entry.resources[i] ?? ''] as const)
}

/** The items of an entry whose requests have no namespace, by index; 'all' for a group with only such resources. */
function clusterScoped({ group, resources }: GroupResources): number[] | 'all' {
  if (resources.length > 0) {
    const clusterScopedIndexes = resources.flatMap((pattern, index) => (isClusterScoped(group, pattern) ? [index] : []))
    return clusterScopedIndexes.length === resources.length ? 'all' : clusterScopedIndexes
  }
  const known = isBuiltInGroup(group) ? resourcesInGroup(group) : []
  return known.length > 0 && known.every(resource => !resource.namespaced) ? 'all' : []
}

/** Requests for a Namespace are in that namespace: "get namespaces/shop" has the namespace shop (RequestInfo). */
function isClusterScoped(group: string, pattern: string): boolean {
  const [resource = ''] = pattern.split('/')
  if (group === '' && resource === 'namespaces') return false
  return findResourceInGroup(group, resource)?.namespaced === false
}

const NODES = 'level: Request\nresources:\n  - group: ""\n    resources: ["nodes"]'

export default defineRule<AuditPolicy>()({
  id: 'audit/impossible-namespace',
  severity: 'warning',
  docs: {
    finds:
      'An entry in "namespaces" that can never match, because the name is invalid or the rule\'s resources are cluster-scoped.',
    why: 'kube-apiserver compares the entries in "namespaces" literally, and does not warn about invalid names. A namespace name consists of at most 63 lowercase letters, digits and hyphens, so "Prod" or "kube_system" matches nothing in any cluster.\n\nRequests for cluster-scoped resources, such as nodes, have no namespace. A rule with a "namespaces" list matches these requests only if the list contains the empty string "". If the rule also lists namespaced resources, it still matches some requests, so the severity is only information.',
    exceptions: [
      'The namespace name contains a template expression or a placeholder, so its final value is unknown.',
      'The name is invalid because it contains "*". The rule audit/literal-wildcard reports such names.',
      'The cluster-scoped resource is "namespaces" itself. A request for the Namespace shop counts as a request in the namespace shop.',
    ],
    fixes:
      'The quick fixes correct the name, remove the "namespaces" list, or add "" to that list. They make the audit rule match more requests, so "whichrule check --fix" does not apply them.',
    bad: auditPolicyExample(
      'level: None\nnamespaces: ["Staging"]',
      `${NODES}\nnamespaces: ["kube-system"]`,
      'level: Metadata',
    ),
    good: auditPolicyExample('level: None\nnamespaces: ["staging"]', NODES, 'level: Metadata'),
  },
  checks: [invalidName, clusterScopedResource],
})
