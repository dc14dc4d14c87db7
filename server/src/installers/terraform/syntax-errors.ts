/** Locates the syntax error in a file of Terraform. No message quotes the file, because tfvars files have passwords. */

import type { HclParser, SyntaxProblem } from '../../api/hcl.ts'
import { uncapitalize } from '../../base/wording.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import type { Unknown } from '../plan.ts'
import { parseTerraformFile } from './modules.ts'

function readJsonError(text: string): string | undefined {
  try {
    JSON.parse(text)
    return undefined
  } catch (error) {
    return error instanceof SyntaxError ? error.message : undefined
  }
}

function findJsonProblem(text: string): SyntaxProblem | undefined {
  const error = readJsonError(text)
  if (error === undefined) return undefined
  const [, problem, position] = /^([^"]*?)(?: in JSON)? at position (\d+)/.exec(error) ?? []
  if (problem) return { start: Number(position), message: uncapitalize(problem) }
  // For an unexpected token, V8 quotes the text instead of a position. The shortest prefix with that error ends there.
  let [start, end] = [0, text.length]
  while (start < end) {
    const middle = (start + end) >> 1
    if (readJsonError(text.slice(0, middle + 1))?.startsWith('Unexpected token')) end = middle
    else start = middle + 1
  }
  return { start, message: `unexpected ${start < text.length ? 'character' : 'end of file'}` }
}

export const isJson = (file: ChartFile): boolean => file.text().trimStart().startsWith('{')

function findProblem(file: ChartFile, parser: HclParser): SyntaxProblem | undefined {
  // An encrypted file is not a mistake, and the editor does not keep the text of every JSON file.
  if (file.unreadReason !== undefined || /^\0GITCRYPT|^\$ANSIBLE_VAULT|^$/.test(file.text())) return undefined
  if (isJson(file) || file.path.endsWith('.json')) return findJsonProblem(file.text())
  if (parseTerraformFile(file, parser)) return undefined
  return parser.findProblem?.(file.text())
}

const errors = new WeakMap<ChartFile, Unknown | undefined>()

export function findSyntaxError(file: ChartFile, parser: HclParser): Unknown | undefined {
  if (!errors.has(file)) {
    const problem = findProblem(file, parser)
    const start = Math.min(problem?.start ?? 0, Math.max(file.text().trimEnd().length - 1, 0))
    const origin = { file, start, end: start }
    errors.set(
      file,
      problem && { title: file.path, why: 'invalid', origin, message: problem.message, text: file.text() },
    )
  }
  return errors.get(file)
}
