/** A diff as people read it: in blocks, each for one changed line and all that it affects alike. */
import { countPermissions, subjectName } from '../../analyzers/granted-rule.ts'
import { formatShortList, identity } from '../../analyzers/quoting.ts'
import type { Diff, DiffEntry, DiffLocation, PermissionChange } from '../../api/diff.ts'
import { groupBy } from '../../base/group-by.ts'
import { counted } from '../../base/wording.ts'
import { describeEntries, type Line } from './lines.ts'

export interface Block {
  /** "ServiceAccount shop/web, in shop", "shop/db" */
  titles: string[]
  /** Missing for a gap that no object causes. */
  location: DiffLocation | undefined
  deployments: string[]
  lines: Line[]
}

/** Blocks with a dangerous line come first, then those that open something. Those that are not compared are last. */
export function blocksOf(diff: Diff): Block[] {
  const own = groupBy(describeEntries(diff), ({ entry, title }) =>
    JSON.stringify([entry.deployment, entry.location, title]),
  )
  const blocks = [
    ...Array.from(own.values(), same => {
      const [{ entry, title }] = same as [(typeof same)[number]]
      const lines = same.flatMap(one => one.lines).toSorted((a, b) => rankOf(a) - rankOf(b))
      return { title, location: entry.location as DiffLocation | undefined, deployment: entry.deployment, lines }
    }).sort((a, b) => Math.min(...a.lines.map(rankOf)) - Math.min(...b.lines.map(rankOf))),
    ...Array.from(groupBy(diff.notCompared, one => JSON.stringify([one.deployment, one.location])).values(), same => {
      const [{ deployment, location }] = same as [(typeof same)[number]]
      const lines = same.map(({ reason }): Line => ({ sign: '?', text: reason }))
      return { title: 'Changed, but not compared', location, deployment, lines }
    }),
  ]
  return Array.from(
    groupBy(blocks, ({ location, lines }) => JSON.stringify([location?.uri, causeOf(location), lines])).values(),
    same => {
      const [{ location, lines }] = same as [(typeof same)[number]]
      return {
        titles: distinct(same.map(one => one.title)),
        location,
        deployments: distinct(same.map(one => one.deployment)),
        lines,
      }
    },
  )
}

/** New subjects of one binding are one cause. Otherwise it is the line, because overlays can rename the object. */
const causeOf = (location: DiffLocation | undefined) =>
  location && (/^\w*RoleBinding /.test(location.object) ? location.object.split(/[ /]/).at(-1) : location.range)

const distinct = <T>(all: readonly T[]): T[] => [...new Set(all)]

const rankOf = ({ sign, danger }: Line): number => (danger ? -1 : '+?~-'.indexOf(sign))

export const entriesOf = ({ permissions, connections, audit, drivers }: Diff): DiffEntry[] => [
  ...permissions,
  ...connections,
  ...audit,
  ...drivers,
]

/** Only the entries that pass a test. */
export const filterDiff = (diff: Diff, passes: (entry: DiffEntry) => boolean): Diff => ({
  ...diff,
  permissions: diff.permissions.filter(passes),
  connections: diff.connections.filter(passes),
  audit: diff.audit.filter(passes),
  drivers: diff.drivers.filter(passes),
  notCompared: [],
})

/**
 * "+2 permissions for shop/web, 1 dangerous". A permission is one verb on one resource, and a connection is one entry. Equal
 * changes of several deployments count once.
 */
export function totalsOf(given: Diff): string {
  const seen = new Set<string>()
  const diff = filterDiff(given, ({ deployment, location, relatedLocations, ...rest }) => {
    const key = JSON.stringify([rest, location.uri])
    return !seen.has(key) && seen.add(key).size > 0
  })
  const { permissions, connections, audit, drivers } = diff
  const sum = (some: readonly PermissionChange[]) =>
    some.reduce((all, { rule }) => all + (countPermissions(rule) || 1), 0)
  const [gained, lost] = (['gained', 'lost'] as const).map(change =>
    sum(permissions.filter(one => one.change === change)),
  )
  const subjects = distinct(permissions.map(({ subject }) => subjectName(subject)))
  const whose = subjects.length > 2 ? counted(subjects.length, 'subject') : formatShortList(subjects, identity)
  const count = <T>(some: readonly T[], passes: (one: T) => unknown) => some.filter(passes).length
  const [added, removed] = ['added', 'removed'].map(change =>
    count(connections, one => one.workload?.change === change),
  )
  const dangerous =
    sum(permissions.filter(({ danger }) => danger)) + count([...connections, ...audit, ...drivers], one => one.danger)
  const parts = [
    permissions.length > 0 && `${signed('permission', gained, lost)} for ${whose}`,
    signed(
      'connection',
      count(connections, one => one.after.length),
      count(connections, one => one.before.length),
    ),
    signed('workload', added, removed),
    audit.length > 0 && `${counted(audit.length, 'change')} of the audit log`,
    drivers.length > 0 && `${counted(drivers.length, 'change')} of mounts`,
    dangerous > 0 && `${dangerous} dangerous`,
    entriesOf(diff).some(({ dependsOn }) => dependsOn) && 'partly uncertain',
    given.notCompared.length > 0 &&
      `${counted(distinct(given.notCompared.map(one => one.reason)).length, 'change')} not compared`,
  ]
  return parts.filter(Boolean).join(', ') || 'No change'
}

/** "+2 -1 permissions"; "" if both are 0. */
function signed(noun: string, more = 0, fewer = 0): string {
  const numbers = [...(more > 0 ? [`+${more}`] : []), ...(fewer > 0 ? [`-${fewer}`] : [])]
  return numbers.length === 0 ? '' : `${numbers.join(' ')} ${noun}${more + fewer === 1 ? '' : 's'}`
}
