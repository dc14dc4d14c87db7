import { wrapWords } from '../../base/wording.ts'
import { findNearestWord } from '../../kubernetes/nearest.ts'
import { createColumn } from '../../output/columns.ts'
import { ruleById, ruleIds, rulePages } from '../../rules/index.ts'
import { EXCEPTIONS_HEADING } from '../../rules/markdown.ts'
import { presetOfRule, type RulePage, ruleDocsPath } from '../../rules/rule-page.ts'
import { type Command, CommandError, type ExitStatus } from '../arguments/command.ts'
import type { CliArguments } from '../arguments/declaration.ts'
import { createPaint, type Paint } from '../terminal/color.ts'
import type { Terminal } from '../terminal/terminal.ts'

const OPTIONS = {} as const

export const rulesCommand: Command<typeof OPTIONS> = {
  name: 'rules',
  summary: 'list the rules, or show one in detail',
  examples: ['whichrule rules', 'whichrule rules security', 'whichrule rules audit/unreachable-rule'],
  usage: ['[GROUP|PRESET|ID]…'],
  options: OPTIONS,
  exitStatus: '0 success, 2 unknown rule.',
  listWords: () => [...ruleIds],
  run,
}

async function run(args: CliArguments<typeof OPTIONS>, terminal: Terminal): Promise<ExitStatus> {
  const { positionals } = args
  const paint = createPaint(terminal.color)
  const parts =
    positionals.length === 0 ? [list(rulePages, paint)] : positionals.map(word => formatRuleOrGroup(word, paint))
  await terminal.out(parts.join('\n'), 'text')
  return 0
}

function formatRuleOrGroup(word: string, paint: Paint): string {
  const page = ruleById(word)
  if (page) return describe(page, paint)
  const group = rulePages.filter(rule => rule.id.startsWith(`${word}/`) || presetOfRule(rule) === word)
  if (group.length > 0) return list(group, paint)
  const guess = findNearestWord(word, ruleIds)
  const hint = guess === undefined ? 'To list all rules, run whichrule rules.' : `Did you mean ${guess}?`
  throw new CommandError(`unknown rule ${word}. ${hint}`)
}

function list(pages: readonly RulePage[], paint: Paint): string {
  const padId = createColumn(pages.map(({ id }) => id))
  const padPreset = createColumn(pages.map(presetOfRule), { minWidth: 11 })
  const padSeverity = createColumn(
    pages.map(({ severity }) => severity),
    { minWidth: 11 },
  )
  return pages
    .map(rule => {
      const { id, severity, docs } = rule
      const word = paint.severity(severity, padSeverity(severity))
      return `${padId(id)}  ${padPreset(presetOfRule(rule))}  ${word}  ${docs.finds}\n`
    })
    .join('')
}

function describe(rule: RulePage, paint: Paint): string {
  const { id, severity, docs } = rule
  const { finds, why, exceptions = [], fixes, bad, good } = docs
  const parts = [
    `${paint.bold(id)} (${paint.severity(severity, severity)}, preset ${presetOfRule(rule)})`,
    wrapped(finds),
    ...why.split('\n\n').map(wrapped),
    ...(exceptions.length > 0 ? [[`${EXCEPTIONS_HEADING}:`, ...exceptions.map(toListItem)].join('\n')] : []),
    ...(fixes === undefined ? [] : [wrapped(`Fix: ${fixes}`)]),
    ...(bad === undefined ? [] : [`${paint.bold('Reported:')}\n\n${indented(bad)}`]),
    ...(good === undefined ? [] : [`${paint.bold('Correct:')}\n\n${indented(good)}`]),
    paint.dim(ruleDocsPath(id)),
  ]
  return `${parts.join('\n\n')}\n`
}

const WIDTH = 96

const wrapped = (text: string): string => wrapWords(text, WIDTH).join('\n')

const indented = (text: string): string => text.trimEnd().replaceAll(/^(?=.)/gm, '    ')

const toListItem = (text: string): string => wrapped(`- ${text}`).replaceAll('\n', '\n  ')
