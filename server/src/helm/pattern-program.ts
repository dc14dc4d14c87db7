/** What a compiled regular expression says about the work of a search. Only this file uses the inner parts of re2js. */
import { RE2JS } from 're2js'

/** A condition that a text with a match meets. */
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
  /** Whether any instruction takes the character. If none does, no attempt to match gets past it. */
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
  // re2js would test it before each match, and can read the rest of the text each time.
  engine.prefilter = null
  const accepts = (codePoint: number) => engine.prog.inst.some(instruction => instruction.matchRune(codePoint))
  return { compiled, requiredTexts, accepts }
}
