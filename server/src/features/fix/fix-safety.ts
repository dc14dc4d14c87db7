import type { CheckOptions, Fix, FixRisk, Problem, ProposedFix } from '../../api/problem.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { once } from '../../base/memoize.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { createEditedText, toDocumentEdits } from './apply-fixes.ts'
import { createDocumentComparison, type LocatedRisk } from './compare-documents.ts'

/** The risk of a document's preferred fixes; undefined if a fix is safe. */
type FixRisks = ReadonlyMap<Fix, FixRisk | undefined>

export type FindFixRisks = () => FixRisks

/** Evaluates the preferred fixes of all problems of a document together, on first use. */
export function createRiskFinder(
  document: StreamDocument,
  options: CheckOptions,
  problems: () => readonly Problem[],
): FindFixRisks {
  return once(() => {
    const fixes = problems().flatMap(problem => problem.fixes.filter(({ preferred }) => preferred))
    return findRisksOnce(document, fixes, options)
  })
}

/**
 * Adds `safe` and `risk` to a fix. They are getters, because finding risks means applying the fix and comparing the
 * result.
 */
export function withFixSafety({ title, preferred, edits }: ProposedFix, findRisks: FindFixRisks): Fix {
  return {
    title,
    preferred,
    get safe() {
      return preferred && findRisks().has(this) && findRisks().get(this) === undefined
    },
    get risk() {
      return preferred ? findRisks().get(this) : undefined
    },
    edits,
  }
}

/**
 * Finds the risk of each fix, evaluating fixes with identical edits only once. Such duplicates arise when many rules
 * include the same key through a YAML merge.
 */
function findRisksOnce(document: StreamDocument, fixes: readonly Fix[], options: CheckOptions): FixRisks {
  const byEdits = new Map<string, Fix>()
  const firsts = fixes.map(fix => {
    const key = JSON.stringify(fix.edits)
    const first = byEdits.get(key) ?? fix
    byEdits.set(key, first)
    return first
  })
  const verdicts = findFixRisks(document, [...byEdits.values()], options)
  return new Map(
    fixes.flatMap((fix, i) => {
      const first = firsts[i] ?? fix
      return verdicts.has(first) ? [[fix, verdicts.get(first)] as const] : []
    }),
  )
}

/**
 * Finds the risk of each fix without reparsing the document per fix. Applies all fixes at once, and if the result is
 * not safe, bisects the fixes near the affected lines.
 */
function findFixRisks(document: StreamDocument, fixes: readonly Fix[], options: CheckOptions): FixRisks {
  const verdicts = new Map<Fix, FixRisk | undefined>()
  if (fixes.length === 0) return verdicts
  const risksOf = createDocumentComparison(document, options)
  let safe: Fix[] = []
  let rounds = 0
  for (let open = [...fixes]; open.length > 0; open = open.filter(fix => !verdicts.has(fix))) {
    let { text, applied } = applyTo(document, safe, open)
    // A fix that overlaps a safe one is evaluated without it.
    if (applied.length === 0) {
      safe = []
      ;({ text, applied } = applyTo(document, safe, open))
    }
    for (;;) {
      if (++rounds > INPUT_LIMITS.fixRounds) {
        for (const fix of open) verdicts.set(fix, 'take too long to check')
        return verdicts
      }
      const risks = risksOf(text)
      const [first] = risks
      if (first === undefined) {
        for (const fix of applied) verdicts.set(fix, undefined)
        safe = [...safe, ...applied]
        break
      }
      const fewer = withoutRisky(applied, risks, verdicts)
      if (fewer.length === 0) break
      ;({ text, applied } = applyTo(document, safe, fewer))
    }
  }
  return verdicts
}

/** Applies the safe fixes, and then as many of `others` as fit without overlapping. `applied` lists only the latter. */
function applyTo(place: StreamDocument, safe: readonly Fix[], others: readonly Fix[]) {
  const edited = createEditedText(place.document.text)
  const applied = [...safe, ...others].filter(({ edits }) => {
    const documentEdits = toDocumentEdits(place, edits)
    const fits = edited.fits(documentEdits)
    if (fits) edited.add(documentEdits)
    return fits
  })
  return { text: edited.result(), applied: applied.slice(safe.length) }
}

/**
 * Performs one bisection step and returns the fixes to try again. If only one fix is near a risk, the risk is recorded
 * for it in `verdicts`. Of several suspects, the first half is kept.
 */
function withoutRisky(tried: readonly Fix[], risks: readonly LocatedRisk[], verdicts: Map<Fix, FixRisk | undefined>) {
  const dropped = new Set<Fix>()
  const byLine = [...tried].sort((a, b) => firstLine(a) - firstLine(b))
  for (const { would, lines } of risks) {
    const inside = fixesIn(byLine, lines.first, lines.last)
    // An insertion before or after a rule only touches its edge.
    const near = inside.length > 0 ? inside : fixesIn(byLine, lines.first - 1, lines.last + 1)
    const suspects = near.length > 0 ? near : tried
    const [only] = suspects
    if (only && suspects.length === 1) verdicts.set(only, would)
    for (const fix of suspects.slice(suspects.length >> 1)) dropped.add(fix)
  }
  return tried.filter(fix => !dropped.has(fix))
}

const firstLine = ({ edits }: Fix): number => edits[0]?.range.start.line ?? 0

/** Returns the fixes that start in a line range, using binary search. */
function fixesIn(byLine: readonly Fix[], first: number, last: number): Fix[] {
  let low = 0
  let high = byLine.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (firstLine(byLine[middle] as Fix) < first) low = middle + 1
    else high = middle
  }
  let end = low
  while (end < byLine.length && firstLine(byLine[end] as Fix) <= last) end++
  return byLine.slice(low, end)
}
