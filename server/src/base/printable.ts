/** One line of any text, without the characters that control a terminal. */
export const toPrintableLine = (text: string): string =>
  text.replace(/[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu, char => (char === '\n' ? ' ' : REPLACEMENT))

export const REPLACEMENT = '\ufffd'
