import { formatFileLine } from '../../api/answer-notes.ts'
import type { RequestProblem } from '../../api/request.ts'
import { toPrintableLine } from '../../base/printable.ts'
import type { NameObject } from '../input/group.ts'

/** Prints the places that cause a pasted error, one on each line. */
export function formatErrorCauses(
  format: string,
  { causes = [] }: RequestProblem,
  nameObject: NameObject | undefined,
): string {
  if (format !== 'text') return `${JSON.stringify({ causes })}\n`
  const lines = causes.map(({ uri, range, message }) => {
    const place = nameObject?.(uri, range) ?? formatFileLine(uri, range)
    return `${toPrintableLine(`${place}: ${message}`)}\n`
  })
  return lines.join('')
}
