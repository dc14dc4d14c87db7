import { escapeMarkdown } from '../base/markdown.ts'
import type { RulePage } from './rule-page.ts'

/** The text of a rule's page before its examples, as Markdown. */
export function formatRuleMarkdown({ docs }: RulePage): string {
  const { finds, why, ignores, fixes } = docs
  return [
    escapeMarkdown(finds),
    escapeMarkdown(why),
    ...(ignores === undefined ? [] : [`**Exceptions:** ${escapeMarkdown(ignores)}`]),
    ...(fixes === undefined ? [] : [`**Fix:** ${escapeMarkdown(fixes)}`]),
  ].join('\n\n')
}
