import { findGroupAbsence } from '../../../kubernetes/api-groups.ts'
import { formatMinor } from '../../../kubernetes/version.ts'
import type { Change, FixPlan } from '../../../yaml/change.ts'
import { atValue, type Path } from '../../../yaml/path.ts'
import { auditPolicyExample } from '../../access-lists/examples.ts'
import { describeUnservedTime, findFaultyResources, groupFaultsByList } from '../../access-lists/faulty-items.ts'
import { defineRule } from '../../contract/rule.ts'
import { joinShortList, quoteValue } from '../../shared/quoting.ts'
import { accessListsOfAuditPolicy } from '../analysis/lists.ts'
import { formatResourceMove, removedResourceFixes } from '../analysis/resources/removed.ts'
import { createRuleGroupsCache } from '../analysis/resources/rule-groups.ts'
import { findSurprisingUrls, type SurprisingUrl } from '../analysis/url-surprises.ts'
import type { AuditPolicy, AuditRule } from '../model/model.ts'

export default defineRule<AuditPolicy>()({
  id: 'audit/resource-not-served',
  preset: 'tidy',
  severity: 'hint',
  docs: {
    finds: 'An entry for an API that the selected Kubernetes version does not serve.',
    why: 'The entry names an API that was removed or does not exist yet in this Kubernetes version, so no request for that API can succeed. If a resource has moved to another API group, the audit rule must name the new group. For example, many copied policies still list ingresses under "extensions" instead of "networking.k8s.io".\n\nIf several obsolete entries can simply be deleted, Whichrule reports them together as one problem.',
    exceptions: [
      'The resource exists as an alpha or beta API in this Kubernetes version. Whichrule assumes that your cluster enables that API.',
    ],
    fixes:
      'If the resource has moved, the quick fix changes the entry to the new API group. If the API no longer exists, the quick fix removes the entry.',
    bad: auditPolicyExample(
      `level: RequestResponse
resources:
  - group: extensions
    resources: ["ingresses"]`,
      'level: Metadata',
    ),
    good: auditPolicyExample(
      `level: RequestResponse
resources:
  - group: networking.k8s.io
    resources: ["ingresses"]`,
      'level: Metadata',
    ),
  },
  messages: {
    leftovers: '{names} {have} no effect: Kubernetes {minor} no longer serves {them}.',
    'group-gone': 'This entry matches nothing: the group "{group}" was removed in Kubernetes {minor}.{moved}',
    'group-comes': 'Before Kubernetes {minor} this entry matches nothing: the group "{group}" does not exist yet.',
    gone: '"{item}" matches nothing: it was removed in Kubernetes {minor}.{instead}',
    comes: 'Before Kubernetes {minor} "{item}" matches nothing: it does not exist yet.',
  },
  check(_policy, { report, version, memo }) {
    const groupsOf = createRuleGroupsCache(version)
    const lists = memo(accessListsOfAuditPolicy)
    const leftovers = removedUrls(memo(findSurprisingUrls))
    for (const { rule, entry, groups } of lists.resources) {
      const [group] = groups
      const absence = group === undefined ? undefined : findGroupAbsence(group, version)
      if (group === undefined || !absence) continue
      const path = [...entry.path, 'group']
      if ('comes' in absence) {
        report('group-comes', atValue(path), { group, minor: formatMinor(absence.comes) })
        continue
      }
      const fixes = removedResourceFixes(groupsOf(rule), entry, undefined, version)
      if (isRemoval(fixes)) {
        leftovers.push({ rule, path, names: [group], changes: changesOf(fixes) })
        continue
      }
      const data = { group, minor: formatMinor(absence.gone), moved: formatResourceMove(entry, version) }
      report('group-gone', atValue(path), data, { fixes })
    }
    for (const items of groupFaultsByList(lists.memo(findFaultyResources), 'not-served')) {
      const { rule, entry } = items[0].list
      const pathOf = (index: number) => [...entry.path, 'resources', index]
      const unserved = items.map(({ index, item, fault }) => ({ index, item, ...describeUnservedTime(fault, version) }))
      for (const { index, item, minor } of unserved.filter(({ when }) => when === 'comes'))
        report('comes', atValue(pathOf(index)), { item, minor: formatMinor(minor) })
      const gone = unserved.filter(({ when }) => when === 'gone')
      const [first] = gone
      if (!first) continue
      const indexes = gone.map(({ index }) => index)
      const fixes = removedResourceFixes(groupsOf(rule), entry, indexes, version)
      if (isRemoval(fixes)) {
        const names = gone.map(({ item }) => item)
        leftovers.push({ rule, path: pathOf(first.index), names, changes: changesOf(fixes) })
        continue
      }
      for (const { index, item, minor, instead } of gone) {
        const data = { item, minor: formatMinor(minor), instead: instead === '' ? '' : ` Replacement: ${instead}.` }
        report('gone', atValue(pathOf(index)), data, { fixes: index === first.index ? fixes : [] })
      }
    }
    const [first] = leftovers.sort((a, b) => a.rule.index - b.rule.index)
    if (!first) return
    const names = [...new Set(leftovers.flatMap(({ names }) => names))]
    const [have, them] = names.length > 1 ? ['have', 'them'] : ['has', 'it']
    const changes = leftovers.flatMap(({ changes }) => changes)
    const data = { names: joinShortList(names, 'and', quoteValue), have, them, minor: formatMinor(version) }
    const fixes = changes.length > 0 ? [{ title: `Remove ${them} (no effect)`, preferred: true, changes }] : []
    report('leftovers', atValue(first.path), data, { tags: ['unnecessary'], fixes })
  },
})

/** An obsolete entry whose removal has no effect. All such entries are reported in one diagnostic. */
interface Leftover {
  rule: AuditRule
  path: Path
  names: readonly string[]
  changes: readonly Change[]
}

function removedUrls(urls: readonly SurprisingUrl[]): Leftover[] {
  const gone = urls.filter(({ surprise }) => surprise.what === 'gone')
  return gone.map(({ rule, list, index }) => {
    // A rule without URLs would match every request.
    const isAnyLeft = list.items.length > gone.filter(otherUrl => otherUrl.rule === rule).length
    const path = [...list.path, index]
    return { rule, path, names: [list.items[index] ?? ''], changes: isAnyLeft ? [{ op: 'remove', path }] : [] }
  })
}

const changesOf = (fixes: readonly FixPlan[]): Change[] => fixes.flatMap(({ changes }) => changes)

const isRemoval = ([fix]: readonly FixPlan[]): boolean => fix?.changes.every(({ op }) => op === 'remove') ?? false
