/** Decodes base64 as Go does, which skips line breaks. Returns undefined for invalid input. */
export function decodeBase64(text: string): string | undefined {
  const packed = text.replace(/[\r\n]/g, '')
  if (packed.length % 4 !== 0 || !/^[A-Za-z0-9+/]*={0,2}$/.test(packed)) return undefined
  return new TextDecoder().decode(Uint8Array.from(atob(packed), char => char.charCodeAt(0)))
}
