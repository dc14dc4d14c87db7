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
  unusedFiles: [],
  searchedFolders: [],
  assumptions: [],
  notes: [],
  ...parts,
})

const times = <T>(length: number, create: (i: number) => T): T[] => Array.from({ length }, (_, i) => create(i))

const DANGER = gain('secrets', { danger: 'read Secrets' })
const WHAT_IF = { ...DANGER, onlyWith: 'vault.enabled=true' }
const UNKNOWN = gain('nodes', { danger: 'do anything', isDangerUnknown: true, location: at(200) })
const REMOTE: NotCompared = { target: '', reason: 'the chart tug', needsDownload: true }
const UNREACHED: NotCompared = { target: '', reason: 'a disabled line' }
const NO_EFFECT: NotCompared = { target: '', reason: 'Role shop/reader', location: at(0), showsNoEffect: true }
const INVALID: NotCompared = { target: '', reason: 'a broken file', isError: true }

function report(parts: Partial<Diff>, view: Partial<DiffView> = {}): string {
  const diff = diffOf(parts)
  const options = { format: 'text', color: false, baseline: undefined, failOn: 'danger', isVerbose: false } as const
  const { failOn } = { ...options, ...view }
  return formatDiff(diff, { ...options, verdict: decideVerdict(diff, failOn), ...view })
}

const countLines = (text: string): number => text.trimEnd().split('\n').length

describe('the exit status', () => {
  const LEVELS: (FailOn | undefined)[] = [undefined, 'opened', 'possible-danger', 'danger']

  it.each<[string, Partial<Diff>, number[]]>([
    ['nothing', {}, [0, 0, 0, 0]],
    ['a loss', { permissions: [gain('pods', { change: 'lost' })] }, [1, 0, 0, 0]],
    ['a gain', { permissions: [gain('pods')] }, [1, 1, 0, 0]],
    ['a danger', { permissions: [DANGER] }, [1, 1, 1, 1]],
    ['a danger in a what-if', { permissions: [WHAT_IF] }, [1, 1, 1, 0]],
    ['a danger that may not be one', { permissions: [UNKNOWN] }, [1, 1, 1, 0]],
    ['a remote chart', { notCompared: [REMOTE] }, [1, 1, 1, 0]],
    ['an object without a visible effect', { notCompared: [NO_EFFECT] }, [1, 1, 1, 0]],
    ['an invalid file', { notCompared: [INVALID] }, [2, 2, 2, 2]],
  ])('for %s', (_, parts, statuses) => {
    expect(LEVELS.map(failOn => decideVerdict(diffOf(parts), failOn).status)).toEqual(statuses)
  })
})

it.each<Partial<Diff>>([{ permissions: [WHAT_IF] }, { permissions: [UNKNOWN] }, { notCompared: [REMOTE] }])(
  'what only fails possible-danger is listed as not certain, and never as no change: %#',
  parts => {
    expect(report(parts)).toMatch(/^Not certain/)
    expect(report(parts)).not.toMatch(/No change|Failed/)
  },
)

it('prints the error of an unread source once', () => {
  const error = 'a template that cannot be rendered (a.yaml:3: set the key)'
  const permissions = times(3, i => gain(`things${i}`, { location: at(i), dependsOn: [error] }))
  expect(report({ permissions, notCompared: [{ target: '', reason: error }] }).split('set the key')).toHaveLength(2)
})

describe('the order of a report', () => {
  it.each<FailOn | undefined>(['danger', undefined])('is the same with --fail-on %s', failOn => {
    const parts = { permissions: [UNKNOWN, gain('pods'), DANGER], notCompared: [REMOTE, NO_EFFECT, INVALID] }
    expect(report(parts, { failOn })).toMatch(/^Broken.*secrets.*pods.*Not certain.*nodes.*no effect.*the chart tug/s)
  })

  it('has one entry for each cause that was not compared', () => {
    const notCompared = times(150, i => ({
      target: '',
      reason: `${i}.yaml, which is ignored`,
      sharedCause: { id: 'ignored', name: `${i}.yaml` },
    }))
    expect(report({ notCompared })).toMatch(
      /\? 0\.yaml, which is ignored\n +same cause: 1\.yaml, .* and 137 more\n\n150 /,
    )
    expect(report({ notCompared }, { isVerbose: true })).toContain('149.yaml')
  })

  it.each(['text', 'markdown'] as const)('keeps the change before many different omissions in %s', format => {
    const notCompared = times(150, i => ({ target: '', reason: `the chart c${i}` }))
    const text = report({ permissions: [gain('pods')], notCompared }, { format })
    expect(text).toMatch(/on pods.*Not certain.*the chart c0/s)
    expect(text.includes('the chart c149')).toBe(format === 'markdown')
  })
})

describe('objects without a visible effect', () => {
  const notCompared = [{ ...NO_EFFECT, reason: 'NetworkPolicy shop/db' }, NO_EFFECT, { ...NO_EFFECT, target: 'prod' }]

  it('share one line under "Not certain"', () => {
    expect(report({ notCompared }).trimEnd().split('\n\n')).toEqual([
      'Not certain. Review this by hand; it does not fail the check.',
      'Changed, but these files show no effect: NetworkPolicy shop/db, Role shop/reader',
      '2 changes without a visible effect',
    ])
  })

  it('have their own reason for a failure', () => {
    const text = report({ notCompared }, { failOn: 'possible-danger' })
    expect(text).toMatch(/^Changed, but these files.*Failed: 2 changes without a visible effect/s)
    expect(text).not.toContain('compared')
  })
})

describe('what-ifs', () => {
  it('take one line each, and are not counted as dangerous', () => {
    const permissions = [
      gain('pods', { onlyWith: 'vault.enabled=true' }),
      WHAT_IF,
      gain('nodes', { onlyWith: 'a=true', change: 'lost' }),
      gain('events', { onlyWith: 'a=true', change: 'lost' }),
    ]
    expect(report({ permissions }).trimEnd().split('\n\n')).toEqual([
      'With a=true: nothing opens',
      'Not certain. Review this by hand; it does not fail the check.',
      'With vault.enabled=true: get and list on secrets (dangerous); get and list on pods. See rbac.yaml:1',
      '2 what-ifs',
    ])
  })

  it.each<Partial<DiffView>>([{ isVerbose: true }, { failOn: 'opened' }, { failOn: undefined }])(
    'are printed in full with %o',
    view => {
      const text = report({ permissions: [WHAT_IF] }, view)
      expect(text).toContain('+ get and list on secrets  ! can read Secrets')
      expect(text).not.toContain('With vault')
    },
  )

  it('stay in JSON', () => {
    expect(JSON.parse(report({ permissions: [WHAT_IF] }, { format: 'json' })).permissions).toEqual([WHAT_IF])
  })
})

describe('a failing report', () => {
  const harmless = times(100, i => gain(`things${i}`, { location: at(i + 1) }))

  it('starts with the causes, and ends with the advice for each reason', () => {
    const text = report(
      { permissions: [gain('pods'), DANGER], notCompared: [REMOTE] },
      { baseline: 'git:v1', failOn: 'possible-danger' },
    )
    expect(text).toMatch(/secrets.*the chart tug.*do not fail the check.*pods/s)
    expect(text).toMatch(/Failed: .* dangerous.*maintainer can accept.*Failed: 1 change could not be compared/s)
    expect(text).toMatch(/"whichrule download --baseline git:v1".*\n.*"--fail-on danger" lists them, and passes\.\n$/)
  })

  it('starts with the rejected policy that causes its dangers', () => {
    const dangers = times(100, i => gain(`things${i}`, { danger: 'do harm' }))
    const rejection = { target: '', reason: 'a rejected policy', location: at(3) }
    expect(report({ permissions: dangers, notCompared: [REMOTE, rejection] })).toMatch(/^.*\n.*a rejected policy\n/)
  })

  it('has every danger and all that is not certain in Markdown', () => {
    const dangers = times(100, (i): PermissionChange => ({ ...DANGER, subject: { kind: 'User', name: `user${i}` } }))
    const text = report(
      { permissions: [...dangers, UNKNOWN, ...harmless], notCompared: [REMOTE] },
      { format: 'markdown' },
    )
    expect(text).toMatch(/user99.*secrets.*things0.*Not certain.*nodes.*the chart tug\n\nLeft out: \d+ lines/s)
  })

  it('gives only advice that applies', () => {
    expect(report({ permissions: [DANGER], notCompared: [UNREACHED] })).not.toMatch(/by hand\.|download/)
    expect(report({ notCompared: [UNREACHED] }, { failOn: 'opened' })).not.toMatch(/maintainer|download/)
    expect(report({ notCompared: [INVALID] })).toMatch(/Failed: .* invalid.*\n {2}Fix .*\n$/)
  })

  it.each(['text', 'markdown'] as const)('fits in 60 lines of %s, and counts the other lines', format => {
    const parts = { permissions: [...harmless, DANGER], notCompared: [REMOTE] }
    const [short, full] = [report(parts, { format }), report(parts, { format, isVerbose: true })]
    expect(countLines(short)).toBeLessThanOrEqual(60)
    expect(short).toMatch(/secrets.*things0.*the chart tug.*Failed:/s)
    // The notice and the empty line above it are not in the full report.
    expect(short).toContain(
      `Left out: ${countLines(full) - countLines(short) + 2} lines, with changes that do not fail`,
    )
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
