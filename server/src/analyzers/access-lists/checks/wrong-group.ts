import { quotedAnd } from '../../../base/wording.ts'
import { formatApiGroupPhrase } from '../../../kubernetes/api-groups.ts'
import { atValue } from '../../../yaml/path.ts'
import { defineListCheck } from '../access-lists.ts'
import { findFaultyResources, groupFaultsByList } from '../faulty-items.ts'

export const wrongGroupCheck = defineListCheck({
  messages: {
    all: 'This {list} {matches} nothing: {suggestion} {is} in {right}, not in {group}.',
    item: '"{item}" {matches} nothing here: it is in {right}, not in {group}.',
    missing: '"{item}" {matches} nothing here: it is in {right}, and an entry without a group is for the core group.',
    word: '"{item}" {matches} nothing. Did you mean {suggestion} in {right}?',
  },
  check(_, { report, memo }) {
    for (const items of groupFaultsByList(memo(findFaultyResources), 'wrong-group')) {
      const [first] = items
      const { list } = first
      const fixes = list.moveTo(
        items.map(({ index, fault }) => ({ index, to: { ...fault, resource: fault.suggestion } })),
      )
      const isCovered = (share: number) =>
        items.every(({ fault }) => list.isCovered?.(fault.group, fault.suggestion, share))
      const severity = chooseSeverity(isCovered)
      const isWhole =
        items.length === list.resources.length &&
        list.groups.length === 1 &&
        list.isGroupGiven &&
        items.every(({ item, fault }) => fault.group === first.fault.group && fault.suggestion === item)
      for (const { index, item, fault } of isWhole ? [first] : items) {
        const suggestion = isWhole ? [...new Set(list.resources)] : [fault.suggestion]
        const data = {
          item,
          suggestion: quotedAnd(suggestion),
          is: suggestion.length > 1 ? 'are' : 'is',
          right: formatApiGroupPhrase(fault.group),
          group: list.groups.map(formatApiGroupPhrase).join(' or '),
        }
        const message = isWhole ? 'all' : chooseItemMessage(item, fault.suggestion, list.isGroupGiven)
        const at = atValue(isWhole ? list.groupPath(0) : [...list.path, 'resources', index])
        // The fix moves all items. It is available at each, and preferred at the first, to be applied once.
        const isFirst = index === first.index
        const rankedFixes = fixes.map(fix => ({ ...fix, preferred: isFirst }))
        report(message, at, data, { fixes: rankedFixes, severity })
      }
    }
  },
})

function chooseSeverity(isCovered: (share: number) => boolean) {
  if (isCovered(1)) return 'hint'
  return isCovered(0.6) ? 'information' : 'warning'
}

function chooseItemMessage(item: string, suggestion: string, isGroupGiven: boolean) {
  if (item !== suggestion) return 'word'
  return isGroupGiven ? 'item' : 'missing'
}
