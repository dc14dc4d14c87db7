import type { Fix, FixRisk, Problem, ProposedFix } from '../../api/problem.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { once } from '../../base/memoize.ts'
import { countLeading } from '../../base/search.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { createEditedText, toDocumentEdits } from './apply-fixes.ts'
import { createDocumentComparison, type LocatedRisk, type RiskOptions } from './compare-documents.ts'

/** The risk of a document's preferred fixes; undefined if a fix is safe. */
type FixRisks = ReadonlyMap<Fix, FixRisk | undefined>

export type FindFixRisks = () => FixRisks

/** Evaluates the preferred fixes of all problems of a document together, on first use. */
export function createRiskFinder(
  document: StreamDocument,
  options: RiskOptions,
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
function findRisksOnce(document: StreamDocument, fixes: readonly Fix[], options: RiskOptions): FixRisks {
  const byEdits = new Map<string, Fix>()
  const representatives = fixes.map(fix => {
    const key = JSON.stringify(fix.edits)
    const representative = byEdits.get(key) ?? fix
    byEdits.set(key, representative)
    return representative
  })
  const verdicts = findFixRisks(document, [...byEdits.values()], options)
  return new Map(
    fixes.flatMap((fix, i) => {
      const representative = representatives[i] ?? fix
      return verdicts.has(representative) ? [[fix, verdicts.get(representative)] as const] : []
    }),
  )
}

/**
 * Finds the risk of each fix without reparsing the document per fix. Applies all fixes at once, and if the result is
 * not safe, bisects the fixes near the affected lines. A safe fix maps to undefined.
 */
function findFixRisks(document: StreamDocument, fixes: readonly Fix[], options: RiskOptions): FixRisks {
  const verdicts = new Map<Fix, FixRisk | undefined>()
  if (fixes.length === 0) return verdicts
  const risksOf = createDocumentComparison(document, options)
  let safeFixes: Fix[] = []
  let rounds = 0
  for (
    let undecidedFixes = [...fixes];
    undecidedFixes.length > 0;
    undecidedFixes = undecidedFixes.filter(fix => !verdicts.has(fix))
  ) {
    let { text, applied: appliedFixes } = applyTo(document, safeFixes, undecidedFixes)
    // A fix that overlaps a safe one is evaluated without it.
    if (appliedFixes.length === 0) {
      safeFixes = []
      ;({ text, applied: appliedFixes } = applyTo(document, safeFixes, undecidedFixes))
    }
    for (;;) {
      if (++rounds > INPUT_LIMITS.fixRounds) {
        for (const fix of undecidedFixes) verdicts.set(fix, 'take too long to check')
        return verdicts
      }
      const risks = risksOf(text)
      const [firstRisk] = risks
      if (firstRisk === undefined) {
        for (const fix of appliedFixes) verdicts.set(fix, undefined)
        safeFixes = [...safeFixes, ...appliedFixes]
        break
      }
      const fixesToRetry = withoutRisky(appliedFixes, risks, verdicts)
      if (fixesToRetry.length === 0) break
      ;({ text, applied: appliedFixes } = applyTo(document, safeFixes, fixesToRetry))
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
function withoutRisky(
  triedFixes: readonly Fix[],
  risks: readonly LocatedRisk[],
  verdicts: Map<Fix, FixRisk | undefined>,
) {
  const droppedFixes = new Set<Fix>()
  const byLine = [...triedFixes].sort((a, b) => firstLine(a) - firstLine(b))
  for (const { would: risk, lines } of risks) {
    const fixesInRange = fixesIn(byLine, lines.first, lines.last)
    // An insertion before or after a rule only touches its edge.
    const nearbyFixes = fixesInRange.length > 0 ? fixesInRange : fixesIn(byLine, lines.first - 1, lines.last + 1)
    const suspects = nearbyFixes.length > 0 ? nearbyFixes : triedFixes
    const [firstSuspect] = suspects
    if (firstSuspect && suspects.length === 1) verdicts.set(firstSuspect, risk)
    for (const fix of suspects.slice(suspects.length >> 1)) droppedFixes.add(fix)
  }
  return triedFixes.filter(fix => !droppedFixes.has(fix))
}

const firstLine = ({ edits }: Fix): number => edits[0]?.range.start.line ?? 0

/** Returns the fixes that start in a line range, using binary search. */
function fixesIn(byLine: readonly Fix[], first: number, last: number): Fix[] {
  const start = countLeading(byLine, fix => firstLine(fix) < first)
  const end = countLeading(byLine, fix => firstLine(fix) <= last)
  return byLine.slice(start, end)
}
