/** Converts any text to a single line without terminal control characters. */
export const toPrintableLine = (text: string): string =>
  text.replace(/[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu, char => (char === '\n' ? ' ' : REPLACEMENT))

export const REPLACEMENT = '\ufffd'
