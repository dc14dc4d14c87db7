/** An edit in words, as comments of YAML or of a patch. */
import type { AllowEdit } from '../api/allow.ts'
import { printable } from '../base/printable.ts'
import { blocksOf } from './diff/plan.ts'

export const comment = (text: string): string => `# ${printable(text)}\n`

export const section = (title: string, lines: readonly string[]): string =>
  lines.length === 0 ? '' : [title, ...lines.map(line => `  ${line}`)].map(comment).join('')

/** One sentence per line, so that the danger is not beyond the edge of the window. */
export const titleComment = ({ title }: AllowEdit): string =>
  title
    .split(/\. (?=[A-Z])/)
    .map(comment)
    .join('')

export const sideEffectsComment = (edit: AllowEdit): string => section('It also changes:', sideEffectsOf(edit))

export const objectsToApply = ({ objects }: AllowEdit): string | undefined =>
  objects && comment('Apply these objects, which have no place in the files:') + objects

const sideEffectsOf = ({ alsoOpens }: AllowEdit): string[] =>
  blocksOf(alsoOpens).flatMap(({ titles, lines }) => [
    ...titles,
    ...lines.map(
      ({ sign, text, danger, gap }) => `  ${sign} ${text}${danger ? `  ! ${danger}` : ''}${gap ? `  (${gap})` : ''}`,
    ),
  ])
