import { quoteIfNeeded } from '../../../../shared/quoting.ts'
import type { FaultGroup, FaultType } from './fault.ts'

interface FaultWords {
  /** A description of the fault, for a sentence. */
  fault(group: FaultGroup): string
  /** The title of the fix. */
  fix(group: FaultGroup): string
}

const same = (fault: string, fix: string): FaultWords => ({ fault: () => fault, fix: () => fix })

const many = ({ count }: FaultGroup, singular: string, more: string): string => (count === 1 ? singular : more)

const missingText = ({ edits }: FaultGroup): string => edits.map(({ newText }) => newText).join(' and ')

/** The description of each type of fault, and the title of its fix. */
export const FAULT_WORDS: Readonly<Record<FaultType, FaultWords>> = {
  'trailing comma': {
    fault: () => 'trailing comma',
    fix: group => many(group, 'Remove the trailing comma', 'Remove the trailing commas'),
  },
  'extra comma': {
    fault: () => 'an extra comma',
    fix: group => many(group, 'Remove the comma', 'Remove the extra commas'),
  },
  'missing comma': {
    fault: () => 'a comma is missing',
    fix: group => many(group, 'Insert the comma', 'Insert the commas'),
  },
  'missing colon': {
    fault: () => 'a colon is missing after a key',
    fix: group => many(group, 'Insert the colon', 'Insert the colons'),
  },
  comment: {
    fault: () => 'JSON does not allow comments',
    fix: group => many(group, 'Remove the comment', 'Remove the comments'),
  },
  'single quotes': same('single quotes instead of double quotes', 'Use double quotes'),
  'typographic quotes': same('typographic quotes instead of straight double quotes', 'Use straight double quotes'),
  'bare key': {
    fault: ({ text }) => `the key ${quoteIfNeeded(text)} has no quotes`,
    fix: group => many(group, 'Quote the key', 'Quote the keys'),
  },
  'bare word': {
    fault: ({ text }) => `${quoteIfNeeded(text)} has no quotes`,
    fix: group => many(group, 'Quote the word', 'Quote the words'),
  },
  'no braces': same('the outer braces are missing', 'Add the outer braces'),
  'missing end': {
    fault: group => `it ends before "${missingText(group) || '}'}"`,
    fix: group => `Add the missing ${missingText(group)}`,
  },
  'extra end': {
    fault: ({ text }) => `"${text}" has no opening bracket`,
    fix: ({ text }) => `Remove the extra ${text}`,
  },
  'several objects': same('a second object follows the first', 'Merge the objects'),
  backslash: {
    fault: () => 'an invalid escape',
    fix: group => many(group, 'Remove the backslash', 'Remove the backslashes'),
  },
  'control character': same('a tab or another control character in a string', ''),
  'odd blank': same('an invalid space character, such as a no-break space', 'Use normal spaces'),
  'open string': same('a string has no closing quote', ''),
  nothing: same('it contains only spaces', ''),
  other: {
    fault: ({ text }) => (text.trim() === '' ? 'it ends too early' : `${quoteIfNeeded(text)} does not belong here`),
    fix: () => '',
  },
}
