import { createUrlReachCache } from '../../../kubernetes/url-patterns.ts'
import { atValue } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { auditPolicyExample } from '../../access-lists/examples.ts'
import { defineRule } from '../../contract/rule.ts'
import { changeUrlFix, findSurprisingUrls, isValidAuditUrl } from '../analysis/url-surprises.ts'
import { isUrlRule } from '../evaluate/conditions.ts'
import type { AuditPolicy } from '../model/model.ts'
import { resourceUrlFixes } from '../validate/resource-urls.ts'

export default defineRule<AuditPolicy>()({
  id: 'audit/dead-url',
  severity: 'warning',
  docs: {
    finds: 'An entry in nonResourceURLs that no request can match.',
    why: 'A request for a path below /api/VERSION/ or /apis/GROUP/VERSION/ is a resource request. kube-apiserver matches resource requests against "resources" and "namespaces", never against nonResourceURLs. An entry such as "/api/v1/events*" therefore matches nothing.\n\nFor all other requests, kube-apiserver compares only the path and ignores the query string. An entry with a query string, such as "/readyz?verbose", therefore matches nothing.',
    exceptions: [
      'The entry matches API discovery requests, which are non-resource requests. Examples are "/api*", "/api/v1", "/apis/*" and "/apis/apps/v1".',
    ],
    fixes:
      'For the URL of a resource, the quick fix replaces nonResourceURLs with an entry in "resources". If the list has other URLs, the quick fix removes the reported URL instead. For a URL with a query string, the quick fix removes the query string.',
    bad: auditPolicyExample(
      `level: None
nonResourceURLs: ["/api/v1/events*"]`,
      'level: None\nnonResourceURLs: ["/readyz?verbose"]',
      'level: Metadata',
    ),
    good: auditPolicyExample(
      `level: None
resources:
  - group: ""
    resources: ["events"]`,
      'level: None\nnonResourceURLs: ["/readyz"]',
      'level: Metadata',
    ),
  },
  messages: {
    query: '"{url}" matches nothing: paths are compared without the query string. Use "{instead}".',
    resources: '"{url}" matches nothing: resource requests are matched by "resources", not by URL.',
    'resources-below':
      '"{url}" matches only "{path}" itself: the requests below it are resource requests, which are matched by "resources", not by URL.',
  },
  check(policy, { report, memo }) {
    for (const { list, index, surprise } of memo(findSurprisingUrls)) {
      if (surprise.what !== 'query') continue
      const data = { url: list.items[index] ?? '', instead: surprise.instead }
      report('query', atValue([...list.path, index]), data, { fixes: [changeUrlFix(list, index, surprise.instead)] })
    }
    const reachOf = memo(createUrlReachCache)
    for (const rule of policy.rules.filter(isUrlRule)) {
      rule.nonResourceURLs.forEach((url, index) => {
        if (hasPlaceholder(url) || !isValidAuditUrl(url)) return
        const reach = reachOf(url)
        if (reach.kind === 'urls') return
        const data = { url, path: reach.kind === 'resources-below' ? reach.path : '' }
        report(reach.kind, atValue([...rule.path, 'nonResourceURLs', index]), data, {
          fixes: resourceUrlFixes(rule, index, reach),
        })
      })
    }
  },
})
