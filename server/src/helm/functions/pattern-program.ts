/** Inspects a compiled regular expression to estimate the cost of a search. Only this file uses re2js internals. */
import { RE2JS } from 're2js'

/** A necessary condition for a match, as re2js computes it. */
interface Prefilter {
  type: number
  str: string
  subs: readonly Prefilter[]
}

const PREFILTER_TYPES = { containsText: 1, all: 2 }

interface Engine {
  prefilter: Prefilter | null
  prog: { inst: readonly { matchRune(codePoint: number): boolean }[] }
}

export interface PatternProgram {
  compiled: RE2JS
  /** Each match contains all of these. */
  requiredTexts: readonly string[]
  /** Whether any instruction matches the character. If none does, no match attempt reads past it. */
  accepts(codePoint: number): boolean
}

function requiredTextsOf({ type, str, subs }: Prefilter): string[] {
  if (type === PREFILTER_TYPES.containsText) return [str]
  return type === PREFILTER_TYPES.all ? subs.flatMap(requiredTextsOf) : []
}

/** Throws if the pattern is invalid. */
export function compilePatternProgram(pattern: string): PatternProgram {
  const compiled = RE2JS.compile(pattern)
  const engine: Engine = compiled.re2()
  const requiredTexts = engine.prefilter ? requiredTextsOf(engine.prefilter) : []
  // re2js would run the prefilter before each match, which can scan the rest of the text every time.
  engine.prefilter = null
  const accepts = (codePoint: number) => engine.prog.inst.some(instruction => instruction.matchRune(codePoint))
  return { compiled, requiredTexts, accepts }
}
