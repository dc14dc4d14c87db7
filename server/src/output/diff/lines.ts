/** The entries of a diff in words. */
import { permissionsInWords, subjectName } from '../../analyzers/granted-rule.ts'
import { otherPorts, portsInWords } from '../../analyzers/port-ranges.ts'
import { quoteIfNeeded } from '../../analyzers/quoting.ts'
import { changeInWords } from '../../analyzers/recordings.ts'
import type { AuditChange, ConnectionChange, Diff, DiffEntry, DriverChange, PermissionChange } from '../../api/diff.ts'
import type { PortRange } from '../../api/explanation.ts'
import { listAnd } from '../../base/wording.ts'

/** Opens, closes, changes in another way, or depends on a gap. */
export type Sign = '+' | '-' | '~' | '?'

export interface Line {
  sign: Sign
  text: string
  /** What it allows: "can read Secrets". */
  danger?: string
  /** "depends on the objects from …" */
  gap?: string
}

/** An entry in words. `title`: the subject, workload, policy or driver that it is about. */
export interface Described {
  entry: DiffEntry
  title: string
  lines: Line[]
}

export const describeEntries = ({ permissions, connections, audit, drivers }: Diff): Described[] => [
  ...permissions.map(describePermission),
  ...connections.map(describeConnection),
  ...audit.map(describeAudit),
  ...drivers.map(describeDriver),
]

function lineOf(sign: Sign, text: string, { danger, dependsOn }: Pick<DiffEntry, 'danger' | 'dependsOn'>): Line {
  const warning = danger !== undefined && sign !== '-' && { danger: `can ${danger}` }
  if (!dependsOn) return { sign, text, ...warning }
  const gap = `depends on ${dependsOn[0]}${dependsOn.length > 1 ? ' and other gaps' : ''}`
  return { sign: '?', text: `${MAYBE[sign]}${text}`, ...warning, gap }
}

const MAYBE: Readonly<Record<Sign, string>> = { '+': 'may gain: ', '-': 'may lose: ', '~': '', '?': '' }

/** "shop/web" */
function describePermission(entry: PermissionChange): Described {
  const { change, rule, buckets, keptFor } = entry
  const kept = keptFor ? `, except those named ${listAnd(keptFor.map(quoteIfNeeded))}` : ''
  const text = `${permissionsInWords(rule)}${kept}${buckets ? `, ${bucketsInWords(buckets)}` : ''}`
  return { entry, title: permissionTitle(entry), lines: [lineOf(change === 'gained' ? '+' : '-', text, entry)] }
}

function permissionTitle({ subject, accounts, namespace }: PermissionChange): string {
  if (subject.kind === 'ClusterRole') return `Everyone with the role ${subject.name}`
  const account = accounts
    ? ` as ServiceAccount ${quoteIfNeeded(accounts.after)} instead of ${quoteIfNeeded(accounts.before)}`
    : ''
  return `${subject.kind} ${subjectName(subject)}${account}, in ${namespace || 'all namespaces'}`
}

const bucketsInWords = (buckets: readonly string[]): string =>
  buckets.length === 0
    ? 'only without a bucket'
    : `in the bucket${buckets.length > 1 ? 's' : ''} ${listAnd(buckets.map(quoteIfNeeded))}`

function describeConnection(entry: ConnectionChange): Described {
  const { from, to, side, before, after, workload } = entry
  if (workload?.change === 'removed') return { entry, title: from.name, lines: [lineOf('-', 'the workload', entry)] }
  if (workload) {
    const peers = [
      ...workload.isReachedBy.map(({ name, ports }) => `from ${name} (${changedPorts(ports)})`),
      ...workload.reaches.map(({ name, ports }) => `to ${name} (${changedPorts(ports)})`),
    ]
    const text = `new workload, with ${peers.length > 0 ? `connections ${peers.join('; ')}` : 'no connections'}`
    return { entry, title: from.name, lines: [lineOf('+', text, entry)] }
  }
  const peer = side === 'egress' ? `to ${to.name}` : `from ${from.name}`
  const on = (ports: readonly PortRange[]) => `${peer} on ${changedPorts(ports)}`
  // With a gap, the line starts with "may lose".
  const closed = `${entry.dependsOn ? '' : 'no longer '}${otherPorts(before).length > 0 ? on(before) : peer}`
  const linesFor = (sign: Sign, ports: readonly PortRange[], text: string) =>
    ports.length > 0 ? [lineOf(sign, text, entry)] : []
  return {
    entry,
    title: (side === 'egress' ? from : to).name,
    lines: [...linesFor('+', after, on(after)), ...linesFor('-', before, closed)],
  }
}

/** A new policy closes "every port but TCP 5432". */
function changedPorts(ports: readonly PortRange[]): string {
  const rest = otherPorts(ports)
  return rest.length > 0 && rest.length < ports.length ? `every port but ${portsInWords(rest)}` : portsInWords(ports)
}

function describeAudit(entry: AuditChange): Described {
  const sign = entry.logs === 'less' ? '-' : entry.logs === 'more' ? '+' : '~'
  return { entry, title: 'Audit log', lines: [lineOf(sign, changeInWords(entry), entry)] }
}

function describeDriver(entry: DriverChange): Described {
  const { driver, field, effect, mustRecreate } = entry
  const text = `${field && `${field}: `}${effect}${mustRecreate ? ' The CSIDriver has to be deleted and created again.' : ''}`
  return { entry, title: `CSIDriver ${driver}`, lines: [lineOf('~', text, entry)] }
}
