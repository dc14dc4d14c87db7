/**
 * Reads tar archives in the formats V7, ustar, PAX, GNU and star, like Go's archive/tar. It throws an error if it
 * cannot read an archive exactly.
 */

interface TarFile {
  name: string
  content: Uint8Array
}

const BLOCK = 512

/** The offset and the length of each field of a header. */
const FIELDS = {
  name: [0, 100],
  mode: [100, 8],
  size: [124, 12],
  checksum: [148, 8],
  type: [156, 1],
  magic: [257, 6],
  prefix: [345, 155],
  starPrefix: [345, 131],
  starTrailer: [508, 4],
  gnuAccessTime: [345, 12],
  gnuChangeTime: [357, 12],
} as const

type Field = keyof typeof FIELDS

const TYPES = { old: '', folder: '5', pax: 'x', globalPax: 'g', longName: 'L', longLink: 'K', sparse: 'S' }

/** Their content describes other entries. */
const META_TYPES = [TYPES.pax, TYPES.globalPax, TYPES.longName, TYPES.longLink]

/** Links, devices, folders and pipes have no content, whatever their size says. */
const HEADER_ONLY_TYPE = /^[1-6]$/

const FOLDER_MODE = 0o40000
const SPACE = 32

const decoder = new TextDecoder('utf-8', { ignoreBOM: true })
const decodeUpToNul = (bytes: Uint8Array): string => decoder.decode(bytes).split('\0', 1)[0] ?? ''

function sliceField(header: Uint8Array, field: Field): Uint8Array {
  const [start, length] = FIELDS[field]
  return header.subarray(start, start + length)
}

const readText = (header: Uint8Array, field: Field): string => decodeUpToNul(sliceField(header, field))

/** Octal, or binary if the highest bit is set. */
function readNumber(header: Uint8Array, field: Field): number {
  const bytes = sliceField(header, field)
  if (bytes[0] === 0x80) return bytes.subarray(1).reduce((number, byte) => number * 256 + byte, 0)
  const digits = /^[ \0]*([0-7]*)[ \0]*$/.exec(decoder.decode(bytes))?.[1]
  if (digits === undefined) throw new Error(`invalid ${field}`)
  return Number.parseInt(`0${digits}`, 8)
}

function verifyChecksum(header: Uint8Array): void {
  const [start, length] = FIELDS.checksum
  const bytes = new Uint8Array(header).fill(SPACE, start, start + length)
  const sums = [bytes, new Int8Array(bytes.buffer)].map(sumOf)
  if (!sums.includes(readNumber(header, 'checksum'))) throw new Error('invalid checksum')
}

function sumOf(bytes: Uint8Array | Int8Array): number {
  let sum = 0
  for (const byte of bytes) sum += byte
  return sum
}

function readPrefix(header: Uint8Array): string {
  const magic = readText(header, 'magic')
  if (magic === 'ustar') return readText(header, readText(header, 'starTrailer') === 'tar' ? 'starPrefix' : 'prefix')
  // If these are not numbers, Go guesses that they are a prefix.
  if (magic === 'ustar ') for (const field of ['gnuAccessTime', 'gnuChangeTime'] as const) readNumber(header, field)
  return ''
}

/** Each record is "LENGTH KEY=VALUE\n", and a value can have line breaks. */
function parsePaxRecords(content: Uint8Array): Map<string, string> {
  const records = new Map<string, string>()
  for (let at = 0; at < content.length;) {
    const length = Number(decoder.decode(content.subarray(at, Math.max(content.indexOf(SPACE, at), at))))
    const [, key, value = ''] = /^\d+ ([^=]+)=(.*)\n$/s.exec(decoder.decode(content.subarray(at, at + length))) ?? []
    if (key === undefined || at + length > content.length) throw new Error('invalid record')
    if (key.startsWith('GNU.sparse.')) throw new Error('sparse file')
    records.set(key, value)
    at += length
  }
  return records
}

/** Metadata from preceding PAX and GNU entries that applies to the next file. */
interface Overrides {
  longName?: string
  records?: ReadonlyMap<string, string>
}

/** Parses a tar header. A preceding GNU long name overrides its name, and PAX records override its name and size. */
function readEntry(header: Uint8Array, { longName, records }: Overrides) {
  verifyChecksum(header)
  const type = readText(header, 'type')
  if (type === TYPES.sparse) throw new Error('sparse file')
  if (META_TYPES.includes(type)) return { type, name: '', size: readNumber(header, 'size'), isFolder: false }
  const prefix = readPrefix(header)
  const name = longName || records?.get('path') || (prefix && `${prefix}/`) + readText(header, 'name')
  const size = Number(records?.get('size') || readNumber(header, 'size'))
  const hasFolderType = type === TYPES.folder || (type === TYPES.old && name.endsWith('/'))
  const isFolder = hasFolderType || (readNumber(header, 'mode') & ~0o7777) === FOLDER_MODE
  return { type, name, size: hasFolderType || HEADER_ONLY_TYPE.test(type) ? 0 : size, isFolder }
}

/** Yields all entries except folders. Unknown entry types count as files, and links as empty files. */
export function* untar(tar: Uint8Array): Generator<TarFile> {
  let overrides: Overrides = {}
  for (let at = 0; !isEnd(tar, at);) {
    const { type, name, size, isFolder } = readEntry(tar.subarray(at, at + BLOCK), overrides)
    const content = tar.subarray(at + BLOCK, at + BLOCK + size)
    if (content.length !== size) throw new Error('invalid size')
    if (type === TYPES.longName) overrides.longName = decodeUpToNul(content)
    else if (type === TYPES.pax) overrides.records = parsePaxRecords(content)
    else if (type !== TYPES.longLink) overrides = {}
    if (!isFolder && !META_TYPES.includes(type)) yield { name, content }
    at += BLOCK * (1 + Math.ceil(size / BLOCK))
  }
}

/**
 * Checks for the zero blocks that end an archive. Go accepts an archive without them, but here they are required as
 * proof of complete decompression.
 */
function isEnd(tar: Uint8Array, at: number): boolean {
  if (at + BLOCK > tar.length) throw new Error('truncated archive')
  return tar.subarray(at, at + 2 * BLOCK).every(byte => byte === 0)
}
