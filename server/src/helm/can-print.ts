/** Finds the templates that only validate values. If one fails, no object is missing. */

import { type Definitions, hasRenderedContent } from './plan.ts'
import type { Pipeline, Statement } from './template/parse.ts'

/**
 * Checks whether template statements could print more than comments and whitespace, in any branch. Includes are
 * followed. Other printing actions and unknown templates are assumed to print content.
 */
export function canPrintContent(body: readonly Statement[], definitions: Definitions): boolean {
  const visitedTemplates = new Set<string>()
  const queue = [...body]
  for (const statement of queue) {
    if ('body' in statement) queue.push(...statement.body, ...statement.otherwise)
    if (statement.type === 'text' && hasRenderedContent(statement.text)) return true
    if (statement.type !== 'template' && statement.type !== 'action') continue
    if (statement.type === 'action' && isSilent(statement.pipeline)) continue
    const name = statement.type === 'template' ? statement.name : includedName(statement.pipeline)
    const definition = name === undefined ? undefined : definitions.get(name)
    if (name === undefined || !definition) return true
    if (!visitedTemplates.has(name)) queue.push(...definition.body)
    visitedTemplates.add(name)
  }
  return false
}

/** Removes a template's calls of helpers that print nothing, such as those that only validate values. */
export const withoutSilentCalls = (template: string, definitions: Definitions): string =>
  template.replace(/^ *\{\{-? *(?:include|template) +"([^"\n]*)"[^{}\n]*\}\}/gm, (call, name: string) => {
    const helper = definitions.get(name)
    return helper && !canPrintContent(helper.body, definitions) ? '' : call
  })

/** An assignment prints nothing, and "required" at most the value that it checks. */
function isSilent({ slots, commands }: Pipeline): boolean {
  const last = commands.at(-1)?.head
  return slots.length > 0 || (last?.type === 'function' && (last.name === 'fail' || last.name === 'required'))
}

/** For `include "name" .`, also if functions such as nindent follow. */
function includedName({ commands: [first] }: Pipeline): string | undefined {
  const [name] = first?.head.type === 'function' && first.head.name === 'include' ? first.args : []
  return name?.type === 'constant' && typeof name.value === 'string' ? name.value : undefined
}
