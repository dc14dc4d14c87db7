import {
  finishJsonValue,
  isInJsonObject,
  type JsonScanner,
  reportExtraText,
  reportJsonFault,
  reportMissingText,
  reportUnreadable,
} from './scanner.ts'

/**
 * Reports the faults at the end of the input, such as unclosed brackets. Always returns false, which stops the scan.
 */
export function finishJsonScan(s: JsonScanner): boolean {
  if (s.text.trim() === '') reportJsonFault(s, 'nothing', 0, s.text.length)
  else if (s.expected === 'colon' || (s.expected === 'value' && isInJsonObject(s)))
    reportUnreadable(s, Math.max(s.end - 1, 0), s.end)
  else if (s.frames.length > 0) {
    reportTrailingComma(s)
    reportMissingText(s, 'missing end', s.frames.map(closingBracket).reverse().join(''))
  }
  return false
}

const closingBracket = ({ bracket }: { bracket: '{' | '[' }): string => (bracket === '{' ? '}' : ']')

/** Reports a comma that is followed by a closing bracket. */
export function reportTrailingComma(s: JsonScanner): void {
  if (s.expected === 'key' || s.expected === 'value') reportExtraText(s, 'trailing comma', s.comma, s.comma + 1)
}

/** Reads a closing bracket, and reports what is missing before it. Returns false if the scan cannot continue. */
export function readClosingBracket(s: JsonScanner, character: '}' | ']'): boolean {
  if (s.expected === 'colon' || (s.expected === 'value' && isInJsonObject(s)))
    return reportUnreadable(s, s.pos, s.pos + 1)
  const matchingFrameIndex = s.frames.findLastIndex(frame => closingBracket(frame) === character)
  if (matchingFrameIndex < 0) {
    reportExtraText(s, 'extra end', s.pos, s.pos + 1)
    s.pos++
    return true
  }
  reportTrailingComma(s)
  const unclosedFrames = s.frames.splice(matchingFrameIndex + 1)
  if (unclosedFrames.length > 0)
    reportMissingText(s, 'missing end', unclosedFrames.map(closingBracket).reverse().join(''))
  const closedFrame = s.frames.pop()
  s.pos++
  if (s.frames.length === 0) s.rootEmpty = closedFrame?.entries === 0
  finishJsonValue(s)
  return true
}

/** Reads a comma, whether it is valid here or not. Returns false if the scan cannot continue. */
export function readComma(s: JsonScanner): boolean {
  const at = s.pos++
  if (s.expected === 'comma') {
    s.comma = at
    s.expected = isInJsonObject(s) ? 'key' : 'value'
    return true
  }
  if (s.expected === 'colon' || (s.expected === 'value' && isInJsonObject(s))) return reportUnreadable(s, at, at + 1)
  // A comma between two objects is kept.
  if (s.expected === 'nothing' && /^\s*\{/.test(s.text.slice(s.pos))) s.comma = at
  else reportExtraText(s, s.expected === 'nothing' ? 'trailing comma' : 'extra comma', at, at + 1)
  return true
}
