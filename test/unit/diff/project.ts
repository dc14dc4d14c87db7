import type { ChangedLine, Diff, DiffOptions, NotCompared } from '../../../server/src/api/diff.ts'
import { formatDoubtSentence } from '../../../server/src/api/doubt.ts'
import { formatChange } from '../../../server/src/api/uncompared-change.ts'
import { diff } from '../../../server/src/features/workspace.ts'
import { buildDiffBlocks } from '../../../server/src/output/diff/plan.ts'

/** Texts by their path. null deletes a file. */
export type Files = Readonly<Record<string, string | null>>

const ROOT = 'file:///project/'

export const sourcesOf = (files: Files) =>
  Object.entries({ 'notes.yaml': '', ...files }).flatMap(([path, text]) =>
    text === null ? [] : { uri: ROOT + path, text },
  )

/** The diff after some files are written over the others. */
export const diffAfter = (before: Files, edits: Files, options: DiffOptions = {}): Diff =>
  diff(sourcesOf({ ...before, ...edits }), sourcesOf(before), options)

/** For the tests that are only about entries and omissions. */
export const withoutNoEffect = (found: Diff): Diff => ({
  ...found,
  notCompared: found.notCompared.filter(({ showsNoEffect }) => !showsNoEffect),
})

const placeOf = ({ uri, range }: ChangedLine): string =>
  uri.replace(ROOT, '') + (range ? `:${range.start.line + 1}` : '')

/** "db.yaml:7 sets rbac.create of chart db | The chart is not downloaded" */
export const describeOmission = (item: NotCompared): string =>
  `${item.changedLine ? `${placeOf(item.changedLine)} ` : ''}${formatChange(item.change)} | ${formatDoubtSentence(item)}`

/** Each line as people read it: "policy.yaml:4 Audit log + …", or "policy.yaml:4 ? changes … | The reason." */
export const linesOf = (found: Diff): string[] =>
  buildDiffBlocks(found).flatMap(({ location, titles, lines, doubt }) =>
    lines.map(({ sign, text, omission }) => {
      const place = omission?.changedLine ?? location
      return [place && placeOf(place), titles.join(' | '), sign, text, doubt && `| ${doubt}`].filter(Boolean).join(' ')
    }),
  )
