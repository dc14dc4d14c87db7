/** The exit status of diff, and the report that explains it. */
import { describe, expect, it } from 'vitest'
import type { AuditChange, Diff, DiffLocation, NotCompared, PermissionChange } from '../../../server/src/api/diff.ts'
import { type DiffView, formatDiff } from '../../../server/src/cli/formats/diff.ts'
import { decideVerdict, type FailOn } from '../../../server/src/output/diff/verdict.ts'

const at = (line: number): DiffLocation => ({
  uri: 'rbac.yaml',
  range: { start: { line, character: 0 }, end: { line, character: 1 } },
  object: 'Role shop/reader',
  kind: 'Role',
  namespace: 'shop',
  name: 'reader',
})

const gain = (resource: string, more: Partial<PermissionChange> = {}): PermissionChange => ({
  target: '',
  location: at(0),
  relatedLocations: [],
  change: 'gained',
  subject: { kind: 'User', name: 'ann' },
  namespace: 'shop',
  rule: { verbs: ['get', 'list'], apiGroups: [''], resources: [resource] },
  ...more,
})

const diffOf = (parts: Partial<Diff>): Diff => ({
  permissions: [],
  connections: [],
  audit: [],
  drivers: [],
  notCompared: [],
  assumptions: [],
  notes: [],
  ...parts,
})

const times = <T>(length: number, create: (i: number) => T): T[] => Array.from({ length }, (_, i) => create(i))

const DANGER = gain('secrets', { danger: 'read Secrets' })
const OPT_IN = { ...DANGER, optInValues: ['vault.enabled=true'] }
const REMOTE: NotCompared = { target: '', reason: 'the chart tug', needsDownload: true }
const UNREACHED: NotCompared = { target: '', reason: 'a disabled line', passesDanger: true }
const INVALID: NotCompared = { target: '', reason: 'a broken file', isError: true }

function report(parts: Partial<Diff>, view: Partial<DiffView> = {}): string {
  const diff = diffOf(parts)
  const options = { format: 'text', color: false, baseline: undefined, failOn: 'danger', isVerbose: false } as const
  const { failOn } = { ...options, ...view }
  const { reasons } = decideVerdict(diff, { failOn, allowNotCompared: false })
  return formatDiff(diff, { ...options, reasons, ...view })
}

const countLines = (text: string): number => text.trimEnd().split('\n').length

describe('the exit status', () => {
  const LEVELS: (FailOn | undefined)[] = [undefined, 'opened', 'danger']

  it.each<[string, Partial<Diff>, number[], number[]]>([
    ['nothing', {}, [0, 0, 0], [0, 0, 0]],
    ['a loss', { permissions: [gain('pods', { change: 'lost' })] }, [1, 0, 0], [1, 0, 0]],
    ['a gain', { permissions: [gain('pods')] }, [1, 1, 0], [1, 1, 0]],
    ['a danger', { permissions: [DANGER] }, [1, 1, 1], [1, 1, 1]],
    ['an opt-in danger', { permissions: [OPT_IN] }, [1, 1, 0], [1, 1, 0]],
    ['a remote chart', { notCompared: [REMOTE, UNREACHED] }, [1, 1, 1], [0, 0, 0]],
    ['a line that no values enable', { notCompared: [UNREACHED] }, [1, 1, 0], [0, 0, 0]],
    ['an invalid file', { notCompared: [INVALID] }, [2, 2, 2], [2, 2, 2]],
  ])('for %s', (_, parts, strict, allowing) => {
    const statuses = (allowNotCompared: boolean) =>
      LEVELS.map(failOn => decideVerdict(diffOf(parts), { failOn, allowNotCompared }).status)
    expect([statuses(false), statuses(true)]).toEqual([strict, allowing])
  })
})

describe('opt-in entries', () => {
  it('are one line for each set of values, and not counted as dangerous', () => {
    const permissions = [
      gain('pods', { optInValues: ['vault.enabled=true'] }),
      OPT_IN,
      gain('nodes', { optInValues: ['b=true', 'a=true'], change: 'lost' }),
      gain('events', { optInValues: ['a=true', 'b=true'], change: 'lost' }),
    ]
    expect(report({ permissions }).split('\n')).toEqual([
      'With vault.enabled=true: get and list on secrets (dangerous); get and list on pods',
      'With a=true and b=true: nothing opens',
      '',
      '2 opt-in features',
      '',
    ])
  })

  it.each<Partial<DiffView>>([{ isVerbose: true }, { failOn: 'opened' }, { failOn: undefined }])(
    'are printed in full with %o',
    view => {
      const text = report({ permissions: [OPT_IN] }, view)
      expect(text).toContain('+ get and list on secrets  ! can read Secrets')
      expect(text).not.toContain('With vault')
    },
  )

  it('stay in JSON', () => {
    expect(JSON.parse(report({ permissions: [OPT_IN] }, { format: 'json' })).permissions).toEqual([OPT_IN])
  })
})

describe('a failing report', () => {
  const harmless = times(100, i => gain(`things${i}`, { location: at(i + 1) }))

  it('starts with the causes, and ends with the advice for each reason', () => {
    const text = report(
      { permissions: [gain('pods'), DANGER], notCompared: [UNREACHED, REMOTE] },
      { baseline: 'git:v1' },
    )
    expect(text).toMatch(/secrets.*the chart tug.*do not fail the check.*pods.*a disabled line/s)
    expect(text).toMatch(/Failed: .* dangerous.*maintainer can accept.*Failed: 1 change could not be compared/s)
    expect(text).toMatch(/"whichrule download --baseline git:v1".*\n.*"--allow-not-compared"\.\n$/)
  })

  it('gives only advice that applies', () => {
    expect(report({ permissions: [DANGER], notCompared: [UNREACHED] })).not.toMatch(/allow-not-compared|download/)
    expect(report({ notCompared: [UNREACHED] }, { failOn: 'opened' })).not.toMatch(/maintainer|download/)
    expect(report({ notCompared: [INVALID] })).toMatch(/Failed: .* invalid.*\n {2}Fix .*\n$/)
  })

  it.each(['text', 'markdown'] as const)('fits in 60 lines of %s, and counts the other lines', format => {
    const parts = { permissions: [...harmless, DANGER], notCompared: [REMOTE] }
    const [short, full] = [report(parts, { format }), report(parts, { format, isVerbose: true })]
    expect(countLines(short)).toBeLessThanOrEqual(60)
    expect(short).toMatch(/secrets.*the chart tug.*things0.*Failed:/s)
    // The notice and the empty line above it are not in the full report.
    expect(short).toContain(`Left out: ${countLines(full) - countLines(short) + 2} lines. --verbose`)
    expect(full).toContain('things99')
  })

  it('keeps the location of a shortened block, and says that more changes fail', () => {
    const text = report({ permissions: times(100, i => gain(`things${i}`, { danger: 'do harm' })) })
    expect(countLines(text)).toBe(60)
    expect(text).toMatch(/at rbac\.yaml:1\n\nLeft out: \d+ lines, with more changes that fail the check/)
  })

  it('shows the entry of a block with many subjects', () => {
    const text = report({ permissions: times(100, i => ({ ...DANGER, subject: { kind: 'User', name: `user${i}` } })) })
    expect(text).toMatch(/^88 more\n {2}\+ get and list on secrets/m)
  })

  it('is neither shortened nor explained without --fail-on', () => {
    const text = report({ permissions: [DANGER, ...harmless] }, { failOn: undefined })
    expect(text).toContain('things99')
    expect(text).not.toContain('Failed')
  })

  it('marks a dangerous loss of audit events', () => {
    const { target, location, relatedLocations } = DANGER
    const loss: AuditChange = {
      ...{ target, location, relatedLocations },
      request: { user: 'ann', groups: [], verb: 'get', apiGroup: '', resource: 'secrets' },
      before: { level: 'Metadata', rule: 0 },
      after: { level: 'None', rule: 0 },
      logs: 'less',
      danger: 'read Secrets unnoticed',
    }
    expect(report({ audit: [loss] })).toMatch(/^ {2}- .* ! can read Secrets unnoticed$/m)
  })
})
