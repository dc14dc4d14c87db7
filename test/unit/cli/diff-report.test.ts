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
const omission = (subject: string, more: Partial<NotCompared> = {}): NotCompared => ({
  target: '',
  reason: subject,
  why: 'not-evaluated',
  change: { action: 'changes', subject },
  ...more,
})
const lineIn = (uri: string, line = 0) => ({ changedLine: { uri, range: at(line).range } })

const REMOTE = omission('the chart tug', { why: 'not-downloaded', needsDownload: true, ...lineIn('tug.yaml') })
const UNREACHED = omission('a disabled line', { why: 'disabled' })
const NO_EFFECT = omission('Role shop/reader', {
  why: 'no-effect',
  location: at(0),
  showsNoEffect: true,
  ...lineIn('rbac.yaml'),
})
const INVALID = omission('a broken file', { why: 'invalid-yaml', isError: true })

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
  const error = 'a template at a.yaml:3 (cannot be rendered: set the key)'
  const notCompared = [omission('a template', { reason: error, why: 'cannot-render', message: 'set the key' })]
  const permissions = times(3, i => gain(`things${i}`, { location: at(i), dependsOn: [error] }))
  expect(report({ permissions, notCompared }).split('set the key')).toHaveLength(2)
})

describe('the order of a report', () => {
  it.each<FailOn | undefined>(['danger', undefined])('is the same with --fail-on %s', failOn => {
    const parts = { permissions: [UNKNOWN, gain('pods'), DANGER], notCompared: [REMOTE, NO_EFFECT, INVALID] }
    expect(report(parts, { failOn })).toMatch(/^Broken.*secrets.*pods.*Not certain.*nodes.*the chart tug.*no effect/s)
  })

  it('has one entry for each file that was not compared, and says their reason once', () => {
    const notCompared = times(150, i => omission('the file', { why: 'skipped', ...lineIn(`${i}.yaml`) }))
    const text = report({ notCompared })
    expect(text).toMatch(/\? 0\.yaml:1 {2}changes the file\n\? 1\.yaml:1 .*It is not read\.\n\nLeft out: .*\n\n150 /s)
    expect(text.split('It is not read')).toHaveLength(2)
    expect(report({ notCompared }, { isVerbose: true })).toContain('149.yaml')
  })

  it.each(['text', 'markdown'] as const)('keeps the change before many different omissions in %s', format => {
    const notCompared = times(150, i => omission(`the chart c${i}`, lineIn(`c${i}.yaml`)))
    const text = report({ permissions: [gain('pods')], notCompared }, { format })
    expect(text).toMatch(/on pods.*Not certain.*the chart `?c0/s)
    expect(/the chart `?c149/.test(text)).toBe(format === 'markdown')
  })
})

describe('objects without a visible effect', () => {
  const notCompared = [
    omission('NetworkPolicy shop/db', { why: 'no-effect', showsNoEffect: true, ...lineIn('db.yaml', 6) }),
    NO_EFFECT,
    { ...NO_EFFECT, target: 'prod' },
  ]

  it('share one reason under "Not certain"', () => {
    expect(report({ notCompared }).trimEnd().split('\n\n')).toEqual([
      [
        'Not certain. Review these lines; they do not fail the check.',
        '? db.yaml:7  changes NetworkPolicy shop/db',
        '? rbac.yaml:1  changes Role shop/reader',
        '    These files show no effect.',
      ].join('\n'),
      '2 changes without a visible effect',
    ])
  })

  it('have their own reason for a failure', () => {
    const text = report({ notCompared }, { failOn: 'possible-danger' })
    expect(text).toMatch(
      /^Not certain\. Review these lines\.\n.*These files show no effect.*Failed: 2 changes without a visible effect/s,
    )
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
      'Not certain. Review these lines; they do not fail the check.\nWith vault.enabled=true: get and list on secrets (dangerous); get and list on pods. See rbac.yaml:1',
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
    const rejection = omission('a rejected policy', { why: 'rejected', about: 'kube-apiserver', location: at(3) })
    expect(report({ permissions: dangers, notCompared: [REMOTE, rejection] })).toMatch(
      /^.*a rejected policy\n +kube-apiserver rejects it/,
    )
  })

  it('has every danger and all that is not certain in Markdown', () => {
    const dangers = times(100, (i): PermissionChange => ({ ...DANGER, subject: { kind: 'User', name: `user${i}` } }))
    const text = report(
      { permissions: [...dangers, UNKNOWN, ...harmless], notCompared: [REMOTE] },
      { format: 'markdown' },
    )
    expect(text).toMatch(/user99.*secrets.*things0.*Not certain.*nodes.*the chart tug.*\nLeft out: \d+ lines/s)
  })

  it('gives only advice that applies', () => {
    expect(report({ permissions: [DANGER], notCompared: [UNREACHED] })).not.toMatch(/lists them, and passes|download/)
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

describe('changes that were not compared, in Markdown', () => {
  const toMarkdown = (parts: Partial<Diff>) => report(parts, { format: 'markdown' })
  const listRows = (text: string) => text.split('\n').filter(line => line.startsWith('|'))

  it('are a table after the code block, with a row for each file', () => {
    const inFile = { why: 'not-downloaded', about: 'the chart', needsDownload: true } as const
    const notCompared = [
      omission('', {
        ...inFile,
        ...lineIn('db.yaml', 6),
        change: { action: 'changes', subject: 'chart db', setKeys: ['rbac'] },
      }),
      omission('chart cache', { ...inFile, ...lineIn('db.yaml', 20) }),
      NO_EFFECT,
    ]
    const [, codeBlock, after = ''] = toMarkdown({ permissions: [gain('pods')], notCompared }).split('```')
    expect(codeBlock).toContain('+ get and list on pods')
    expect(after.trim().split('\n')).toEqual([
      'Not certain. Review these lines; they do not fail the check.',
      '',
      '| Review | Change | Why it is not compared |',
      '| --- | --- | --- |',
      '| `db.yaml:7` | sets `rbac` of chart db<br>line 21: changes chart cache | The chart is not downloaded. |',
      '| `rbac.yaml:1` | changes Role `shop/reader` | These files show no effect. |',
      '',
      'To compare remote sources, first run `whichrule download --baseline git:HEAD`.',
    ])
  })

  it('keep the keys that are set apart from those that are removed', () => {
    const change = { ...REMOTE.change, setKeys: ['a'], removedKeys: ['b'] }
    expect(toMarkdown({ notCompared: [{ ...REMOTE, change }] })).toContain(
      '| sets `a`, and removes `b` of the chart tug |',
    )
  })

  it.each([
    'a|b',
    'a\\|b',
    '`a` <b>',
    'a`` @b ``',
    '@mention',
    '<img src=x>',
    '[a](https://example.com)',
    '![a](b.png) www.example.com',
    '#12 &amp; :smile: *a* $a$',
    'a\n\n# b',
    'a\r| b |',
  ])('show the name %j as text', name => {
    const change = {
      action: 'changes',
      subject: name,
      version: { after: name },
      setKeys: [name],
      inputs: [name],
    } satisfies NotCompared['change']
    const item = omission(name, { why: 'missing', about: name, message: name, change, ...lineIn(name) })
    const text = toMarkdown({
      notCompared: [
        { ...item, target: name },
        { ...item, target: 'prod' },
      ],
    })
    const [, , row = '', ...others] = listRows(text)
    expect([others, text.endsWith(`${row}\n`)]).toEqual([[], true])
    // A table is split into cells before its code spans are read.
    const cells = row.split(/(?<!\\)\|/).slice(1, -1)
    expect(cells).toHaveLength(3)
    expect(row).not.toMatch(/\r|\\\\\|/)
    for (const cell of cells) {
      expect(cell).toContain('`')
      expect(cell.replace(/(?<!`)(`+)(?!`).+?(?<!`)\1(?!`)/g, '')).toMatch(/^[A-Za-z ,.:;]*$/)
    }
  })
})
