import { escapeMarkdown } from '../base/markdown.ts'
import type { RulePage } from './rule-page.ts'

export const EXCEPTIONS_HEADING = 'When the rule reports nothing'

/** The text of a rule's page before its examples, as Markdown. */
export function formatRuleMarkdown({ docs }: RulePage): string {
  const { finds, why, exceptions = [], fixes } = docs
  return [
    escapeMarkdown(finds),
    escapeMarkdown(why),

    ...(fixes === undefined ? [] : [`**Fix:** ${escapeMarkdown(fixes)}`]),
    ...(exceptions.length > 0
      ? [`## ${EXCEPTIONS_HEADING}`, exceptions.map(text => `- ${escapeMarkdown(text)}`).join('\n')]
      : []),
  ].join('\n\n')
}
