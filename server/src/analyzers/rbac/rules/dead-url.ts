import { nonResourceURLs } from '../../../kubernetes/well-known.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atValue } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { roleExample } from '../../access-lists/examples.ts'
import { defineRule } from '../../contract/rule.ts'
import { replaceListItem } from '../../shared/lists.ts'
import { toEditableRuleList } from '../analysis/edit-rule.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { listUrlRules } from '../analysis/resource-rules.ts'
import type { PolicyRule } from '../model/model.ts'

export default defineRule<RbacContext>()({
  id: 'rbac/dead-url',
  severity: 'warning',
  docs: {
    finds: 'An entry in nonResourceURLs that no request can match.',
    why: [
      'An entry in nonResourceURLs must be the whole path of a request, or a prefix that ends with "*". An entry with a host, a query string or no leading slash matches nothing, and a "*" in the middle is not a wildcard.',
      'Paths of resources, such as /api/v1/pods, also match nothing. Grant access to resources with the field "resources".',
    ].join('\n\n'),
    exceptions: [
      'The path is well formed, but Kubernetes does not serve it. Other programs may use RBAC to protect their own paths.',
    ],
    fixes: 'The quick fix adds the leading slash, or removes the host or the query string.',
    bad: roleExample(['nonResourceURLs: [metrics]\nverbs: [get]']),
    good: roleExample(['nonResourceURLs: [/metrics]\nverbs: [get]']),
  },
  messages: {
    empty: 'An empty string {matches} nothing: no request has an empty path.',
    slash: '"{url}" {matches} nothing: paths must start with "/".',
    host: '"{url}" {matches} nothing: use only the path, without the host.',
    query: '"{url}" {matches} nothing: paths are compared without the query string.',
    star: '"{url}" {matches} nothing: "*" is a wildcard only at the end.',
    objects: '"{url}" {matches} nothing: access to resources is granted by "resources", not by URL.',
    below: '"{url}" grants everything below {parent}, but not {parent} itself.',
  },
  check(context, { report }) {
    for (const { rule } of listUrlRules(context)) {
      const granted = new Set(rule.nonResourceURLs)
      rule.nonResourceURLs.forEach((url, index) => {
        if (hasPlaceholder(url)) return
        const at = atValue([...rule.path, 'nonResourceURLs', index])
        const dead = deadUrl(url)
        if (dead)
          report(dead.why, at, { url }, { fixes: granted.has(dead.instead ?? '') ? [] : fixesFor(rule, index, dead) })
        const parent = dead ? undefined : parentMissing(granted, url)
        if (parent === undefined) return
        const change = { op: 'append' as const, path: [...rule.path, 'nonResourceURLs'], value: parent }
        const fixes = [{ title: `Add ${parent}`, changes: [change] }]
        report('below', at, { url, parent }, { severity: 'information', fixes })
      })
    }
  },
})

function fixesFor(rule: PolicyRule, index: number, { instead }: DeadUrl): FixPlan[] {
  if (instead === undefined) return []
  const changes = replaceListItem(toEditableRuleList(rule, 'nonResourceURLs'), index, [instead])
  return [{ title: `Change to "${instead}"`, preferred: true, changes }]
}

const SERVED: ReadonlySet<string> = new Set(nonResourceURLs.map(({ path }) => path))

/** "/metrics" for "/metrics/*", if kube-apiserver serves it and the rule does not grant it. */
function parentMissing(granted: ReadonlySet<string>, url: string): string | undefined {
  const parent = url.endsWith('/*') ? url.slice(0, -2) : ''
  const isGranted = granted.has(parent) || granted.has(`${parent}*`) || granted.has('*')
  return SERVED.has(parent) && LEAVES.has(parent) && !isGranted ? parent : undefined
}

/** Paths that clients request directly, not only the paths below them. */
const LEAVES: ReadonlySet<string> = new Set(['/metrics', '/healthz', '/livez', '/readyz', '/version'])

/** Why an entry in nonResourceURLs matches no request. */
interface DeadUrl {
  why: 'empty' | 'slash' | 'host' | 'query' | 'star' | 'objects'
  instead?: string
}

// /api/v1/pods, /apis/apps/v1/deployments: RequestInfo makes resource requests of these.
const OBJECTS = /^\/(?:api|apis\/[^/]+)\/[^/]+\/[^/*]/

/**
 * Diagnoses a nonResourceURLs entry that matches no request, with a replacement if there is one. NonResourceURLMatches
 * in pkg/apis/rbac/v1/evaluation_helpers.go supports "*", whole paths, and "*" at the end.
 */
function deadUrl(url: string): DeadUrl | undefined {
  if (url === '*') return undefined
  if (url.trim() === '') return { why: 'empty' }
  if (/^https?:\/\//.test(url)) {
    const slash = url.indexOf('/', url.indexOf('//') + 2)
    return { why: 'host', instead: slash < 0 ? '/' : url.slice(slash) }
  }
  if (!url.startsWith('/')) return { why: 'slash', instead: `/${url.trim()}` }
  const query = url.indexOf('?')
  if (query >= 0) return { why: 'query', instead: url.slice(0, query) }
  if (OBJECTS.test(url)) return { why: 'objects' }
  const star = url.indexOf('*')
  const isTrailing = star < 0 || [...url.slice(star)].every(letter => letter === '*')
  return isTrailing ? undefined : { why: 'star' }
}
