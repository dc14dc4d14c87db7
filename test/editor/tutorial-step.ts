import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../../scripts/paths.ts'

/** A numbered section of docs/tutorial.md. Each method fails if the section lacks the text, so the tour cannot drift from the page. */
export interface TutorialStep {
  /** Returns the first code block in this language. */
  block(language: string): string
  /** Returns a name in the user interface, which the section must have in bold. */
  label(text: string): string
  /** Returns a text that the section must have in backticks. */
  literal(text: string): string
}

export function readTutorialStep(number: number): TutorialStep {
  const sections = readFileSync(join(root, 'docs/tutorial.md'), 'utf8').split(/^## /m)
  const section = sections.find(text => text.startsWith(`${number}. `)) ?? ''
  const fail = (missing: string): never => assert.fail(`Step ${number} of the tutorial has no ${missing}.`)
  const findMarked = (mark: string, text: string): string =>
    section.includes(mark + text + mark) ? text : fail(mark + text + mark)
  return {
    block: language => section.split(`\`\`\`${language}\n`)[1]?.split('```')[0] ?? fail(`${language} block`),
    label: text => findMarked('**', text),
    literal: text => findMarked('`', text),
  }
}
