/** Characters that XML 1.0 does not allow, not even as references. */
const NO_XML = /[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu

/** In an attribute, a parser would turn a tab or a line break into a space. */
const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
  '\t': '&#9;',
  '\n': '&#10;',
  '\r': '&#13;',
}

/** Escapes text for an element or a quoted attribute, in XML or HTML. */
export const escapeXml = (text: string): string =>
  text.replaceAll(NO_XML, '\ufffd').replaceAll(/[&<>"'\t\n\r]/g, char => ENTITIES[char] ?? char)
