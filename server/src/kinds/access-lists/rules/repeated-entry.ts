import { groupBy } from '../../../objects/group-by.ts'
import { hasHole } from '../../../yaml/hole.ts'
import { atEntry, atValue } from '../../../yaml/path.ts'
import { removeItem } from '../../lists.ts'
import { defineListRule, type Repeatable } from '../access-lists.ts'
import { policyExample, roleExample, ruleExample } from '../examples.ts'

export default defineListRule({
  name: 'repeated-entry',
  severity: 'hint',
  tags: ['unnecessary'],
  docs: {
    audit: {
      finds: 'The same string twice in a list, or two equivalent entries in "resources".',
      why: 'The second one has no effect. It is often a copy that was never edited.',
      ignores: 'A rule that repeats an earlier rule (see audit/unreachable-rule).',
      fixes: 'Removes the second one.',
      bad: policyExample(
        'level: None\nusers: ["system:kube-proxy", "system:apiserver", "system:kube-proxy"]',
        'level: Metadata',
      ),
      good: policyExample('level: None\nusers: ["system:kube-proxy", "system:apiserver"]', 'level: Metadata'),
    },
    rbac: {
      finds: 'The same entry twice in a list, an entry next to "*" in the same list, or the same subject twice.',
      why: 'The second one has no effect. It is often a copy that was never edited.',
      fixes: 'Removes the entry that has no effect. If "*" is the mistake, remove that instead.',
      bad: roleExample([ruleExample('[""]', '[pods, services, pods]', '[get]')]),
      good: roleExample([ruleExample('[""]', '[pods, services]', '[get]')]),
    },
  },
  messages: {
    text: '"{item}" is already in this list and has no effect here.',
    covered: '"{item}" has no effect: "{by}" in the same list covers it.',
    several: '{what} have no effect: "{by}" in the same list covers them.',
    mapping: 'This {of} repeats {of} {first} and has no effect.',
  },
  check({ repeatable }, { report }) {
    for (const list of repeatable()) {
      const { path, items, of } = list
      // All items that one pattern covers are one problem.
      const causes = groupBy(repetitions(list), ({ index, by }) => by ?? index)
      for (const all of causes.values()) {
        const { index, first, by } = all[0] as Repetition
        const item = items[index] ?? ''
        const what = of ? `the ${of}` : `"${item}"${all.length > 1 ? ` and ${all.length - 1} more` : ''}`
        const title = `Remove ${what} (${by === undefined ? 'duplicate' : 'no effect'})`
        const at = of ? atEntry([...path, index]) : atValue([...path, index])
        const message = all.length > 1 ? 'several' : by !== undefined ? 'covered' : of ? 'mapping' : 'text'
        const data = { item, what, by: by ?? '', of: of ?? '', first: first + 1 }
        report(message, at, data, {
          related: [
            { at: atEntry([...path, first]), message: by === undefined ? 'First occurrence.' : 'This one counts.' },
          ],
          fixes: [
            { title, preferred: by === undefined, changes: all.flatMap(one => removeItem({ path, items }, one.index)) },
          ],
        })
      }
    }
  },
})

interface Repetition {
  index: number
  /** The index of the item that has an effect. */
  first: number
  /** The pattern that covers it; undefined if both items are equal. */
  by?: string
}

function repetitions({ items, partial, patternsFor }: Repeatable): Repetition[] {
  if (items.length < 2) return []
  const numbers = new Map<string, number>()
  items.forEach((item, index) => {
    if (!numbers.has(item)) numbers.set(item, index)
  })
  return items.flatMap((item, index): Repetition[] => {
    if (hasHole(item) || (partial && item === '')) return []
    const same = numbers.get(item)
    if (same !== undefined && same !== index) return [{ index, first: same }]
    for (const by of patternsFor?.(item) ?? []) {
      const first = numbers.get(by)
      if (first !== undefined && first !== index) return [{ index, first, by }]
    }
    return []
  })
}
