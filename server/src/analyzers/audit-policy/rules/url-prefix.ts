import type { FixPlan } from '../../../yaml/change.ts'
import { atValue } from '../../../yaml/path.ts'
import { auditPolicyExample } from '../../access-lists/examples.ts'
import { defineRule } from '../../contract/rule.ts'
import { removeListItem, type TextList } from '../../shared/lists.ts'
import { changeUrlFix, findSurprisingUrls, type UrlSurprise } from '../analysis/url-surprises.ts'
import type { AuditPolicy } from '../model/model.ts'

/** audit/resource-not-served reports paths that no longer exist, and audit/dead-url query strings. */
type Reported = Exclude<UrlSurprise, { what: 'gone' | 'query' }>

export default defineRule<AuditPolicy>()({
  id: 'audit/url-prefix',
  preset: 'tidy',
  severity: 'hint',
  docs: {
    finds: 'An entry in nonResourceURLs that matches fewer paths than it seems to.',
    why: 'kube-apiserver compares each entry literally with the request\'s path, so "/version" does not match /version/. An entry that ends with "*" matches every path that starts with the text before the "*". For example, "/healthz/*" matches the paths below /healthz, but not /healthz itself. Write "/healthz*" to match both.',
    exceptions: [
      'The path does not resemble any path that kube-apiserver serves. Whichrule assumes that an extension serves it.',
      'The list has entries for both the path and the paths below it, such as "/api" and "/api/*".',
    ],
    fixes:
      'The quick fix changes the entry to the path or pattern that was probably meant. If another entry already matches the same paths, the quick fix removes the redundant entry.',
    bad: auditPolicyExample(
      `level: None
nonResourceURLs: ["/healthz/*", "/metrcs"]`,
      'level: Metadata',
    ),
    good: auditPolicyExample(
      `level: None
nonResourceURLs: ["/healthz*", "/metrics"]`,
      'level: Metadata',
    ),
  },
  messages: {
    covered: '"{url}" has no effect: "{by}" already matches everything it does.',
    slash: '"{url}" does not match {path}, which kube-apiserver serves without a trailing slash.',
    below: '"{url}" matches everything below {path}, but not {path} itself. Use "{instead}" to match both.',
    parent: 'kube-apiserver serves nothing at "{url}" itself, only below it. Use "{instead}".',
    alone: '"{url}" matches only this path, not the paths below it. Use "{instead}" to match both.',
    misspelt: 'kube-apiserver serves nothing at "{url}". Did you mean "{path}"?',
  },
  check(_policy, { report, memo }) {
    for (const { list, index, surprise } of memo(findSurprisingUrls)) {
      if (surprise.what === 'gone' || surprise.what === 'query') continue
      const data = { url: list.items[index] ?? '', ...dataOf(surprise, list) }
      report(surprise.what, atValue([...list.path, index]), data, {
        ...(surprise.what === 'covered' && { tags: ['unnecessary'] }),
        fixes: fixes(surprise, list, index),
      })
    }
  },
})

function dataOf(surprise: Reported, { items }: TextList): Record<string, string> {
  return surprise.what === 'covered' ? { by: items[surprise.by] ?? '' } : { ...surprise }
}

function fixes(surprise: Reported, list: TextList, index: number): FixPlan[] {
  const url = list.items[index]
  if ('instead' in surprise) return [changeUrlFix(list, index, surprise.instead)]
  if (list.items.length === 1) return []
  return [{ title: `Remove "${url}" (no effect)`, preferred: true, changes: removeListItem(list, index) }]
}
