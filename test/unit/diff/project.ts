import type { Diff, DiffOptions } from '../../../server/src/api/diff.ts'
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

/** Each line as people read it: "policy.yaml:4 Audit log + …". */
export const linesOf = (found: Diff): string[] =>
  buildDiffBlocks(found).flatMap(({ location, titles, lines }) => {
    const place = location ? `${location.uri.slice(ROOT.length)}:${location.range.start.line + 1} ` : ''
    return lines.map(({ sign, text }) => `${place}${titles.join(' | ')} ${sign} ${text}`)
  })
