import { DOT, isBlankOrEnd, isDigit, isSpaceOrTab, isWordCharacter } from './characters.ts'
import { makeToken } from './queue.ts'
import { codeAt, endOfLine, reportErrorAt, reportScanError, type Scanner } from './scanner.ts'
import { scanTagHandle, scanTagUri } from './tag.ts'
import { TAG_DIRECTIVE, type Token, VERSION_DIRECTIVE } from './token.ts'
import { finishLine } from './whitespace.ts'

const MAX_VERSION_DIGITS = 2

const skipBlanks = (s: Scanner): void => {
  while (isSpaceOrTab(codeAt(s, s.pos))) s.pos++
}

function scanName(s: Scanner): string {
  const start = s.pos
  while (isWordCharacter(codeAt(s, s.pos))) s.pos++
  if (s.pos === start) reportScanError(s, 'missingDirective')
  if (!isBlankOrEnd(codeAt(s, s.pos))) reportScanError(s, 'invalidDirective')
  return s.text.slice(start, s.pos)
}

function scanVersionNumber(s: Scanner): number {
  const start = s.pos
  while (isDigit(codeAt(s, s.pos))) s.pos++
  if (s.pos - start > MAX_VERSION_DIGITS) reportScanError(s, 'longVersion')
  if (s.pos === start) reportScanError(s, 'missingVersion')
  return Number(s.text.slice(start, s.pos))
}

function scanVersion(s: Scanner): string {
  skipBlanks(s)
  const major = scanVersionNumber(s)
  if (codeAt(s, s.pos) === DOT) s.pos++
  else reportScanError(s, 'missingVersionDot')
  return `${major}.${scanVersionNumber(s)}`
}

function scanTagPrefix(s: Scanner, scanned: Token): void {
  skipBlanks(s)
  scanned.text = scanTagHandle(s, true)
  if (!isSpaceOrTab(codeAt(s, s.pos))) reportScanError(s, 'missingSpace')
  skipBlanks(s)
  scanned.suffix = scanTagUri(s, '')
  if (!isBlankOrEnd(codeAt(s, s.pos))) reportScanError(s, 'missingSpaceOrBreak')
}

/** "%YAML 1.1" or "%TAG !x! prefix". */
export function scanDirective(s: Scanner): Token {
  const start = s.pos++
  const previousProblemCount = s.problems.length
  const name = scanName(s)
  const token = makeToken(s, name === 'YAML' ? VERSION_DIRECTIVE : TAG_DIRECTIVE, start, start)
  if (name === 'YAML') token.text = scanVersion(s)
  else if (name === 'TAG') scanTagPrefix(s, token)
  else reportErrorAt(s, 'unknownDirective', start, s.pos)
  token.end = s.pos
  if (s.problems.length > previousProblemCount) s.pos = endOfLine(s, start)
  finishLine(s)
  return token
}
