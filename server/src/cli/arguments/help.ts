import { listOr, wrapWords } from '../../base/wording.ts'
import { createColumn } from '../../output/columns.ts'
import { wrapToWidth } from '../terminal/wrap.ts'
import type { Command } from './command.ts'
import { HELP_OPTION, listSpellings, type Option } from './declaration.ts'
import { findSiteAddress } from './site.ts'
import { VERSION } from './version.ts'

const WIDEST = 120

const EXAMPLES = [
  'check -f manifests/',
  'explain get pods -n shop --as alice',
  'explain "web -> postgres 5432"',
  'allow list configmaps -n shop --as shop/web',
  'permissions get secrets',
  'diff main',
]

/** The output of `whichrule --help`. */
export function formatProgramHelp(commands: readonly Command[], width = WIDEST): string {
  return joinSections([
    wrapToWidth(
      `whichrule ${VERSION}: find mistakes in Kubernetes policies, and see which rule matches a request.`,
      width,
    ),
    formatList(
      'Examples',
      EXAMPLES.map(example => `whichrule ${example}`),
    ),
    formatTable(
      'Commands',
      commands.map(({ name, summary }) => [name, summary]),
      width,
    ),
    wrapToWidth('Commands read the current folder by default. "whichrule help COMMAND" lists the options.', width),
    `Documentation: ${findSiteAddress() ?? 'the folder docs in this package'}`,
  ])
}

/** The output of `whichrule COMMAND --help`. */
export function formatCommandHelp(command: Command, columns = WIDEST): string {
  const { name, summary, examples, usage, notes = [], options, exitStatus } = command
  const width = Math.min(columns, WIDEST)
  return joinSections([
    wrapToWidth(`whichrule ${name}: ${summary}.`, width),
    formatList('Examples', examples),
    formatList(
      'Usage',
      usage.map(line => `whichrule ${name} ${line}`.trimEnd()),
    ),
    ...notes.map(note => wrapToWidth(note, width)),
    formatTable('Options', Object.entries({ ...options, ...HELP_OPTION }).map(describeOption), width),
    wrapToWidth(`Exit status: ${exitStatus}`, width),
  ])
}

function describeOption([name, option]: [string, Option]): [string, string] {
  const { value, choices, multiple, description } = option
  const placeholder = value ?? choices?.join('|') ?? ''
  const sentences = [description, value && choices && `Values: ${listOr(choices)}.`, multiple && 'Can be repeated.']
  return [`${listSpellings(name, option).join(', ')} ${placeholder}`.trimEnd(), sentences.filter(Boolean).join(' ')]
}

const joinSections = (sections: readonly string[]): string => `${sections.filter(Boolean).join('\n\n')}\n`

const formatList = (title: string, lines: readonly string[]): string =>
  lines.length === 0 ? '' : [`${title}:`, ...lines].join('\n  ')

function formatTable(title: string, rows: readonly [string, string][], width: number): string {
  const pad = createColumn(rows.map(([term]) => term))
  const room = Math.max(width - pad('').length - 4, 20)
  const lines = rows.flatMap(([term, text]) =>
    wrapWords(text, room).map((line, i) => `${pad(i === 0 ? term : '')}  ${line}`),
  )
  return formatList(title, lines)
}
