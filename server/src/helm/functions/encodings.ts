/**
 * Template functions for YAML, JSON, base64, base32 and checksums. This file also has the functions whose result differs each
 * time a chart is installed, such as random strings.
 */

import { sha1 } from '@noble/hashes/legacy.js'
import { sha256, sha512 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { decodeBase64 } from '../../base/base64.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import { RenderError, spendSteps } from '../model/failure.ts'
import { formatHex, toJson } from '../model/format.ts'
import { readYamlValues } from '../model/read-values.ts'
import { toYaml } from '../model/to-yaml.ts'
import { isTraced, NOWHERE } from '../model/trace.ts'
import { createDict, createList, createStruct, isDict, isList, NIL_LIST, type Value } from '../model/value.ts'
import { defineFunction, type Functions, type Result, toPlainValue } from './signature.ts'
import { byteLength } from './strings.ts'

/** A placeholder for each character, so that lengths stay correct. */
function unknown(length: number): string {
  spendSteps(length)
  return PLACEHOLDER.repeat(Math.max(length, 0))
}

/** U+FFFD replaces the bytes of a binary file. */
const isUnreadable = (text: string): boolean => /[\ue000\ufffd]/.test(text)

export function encodeBase64(text: string): string {
  if (isUnreadable(text)) return unknown(4 * Math.ceil(byteLength(text) / 3))
  spendSteps(text.length / 4)
  return btoa(Array.from(utf8ToBytes(text), byte => String.fromCharCode(byte)).join(''))
}

/** For invalid input, Sprig returns the error message. */
const decodeOrUnknown = (text: string): string =>
  decodeBase64(text) ?? unknown(Math.ceil(text.replace(/[\r\n]/g, '').length * 0.75))

const BASE32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'

/** Regroups the bits of some numbers. The last group can be shorter. */
function regroupBits(numbers: ArrayLike<number>, from: number, to: number): string[] {
  spendSteps(numbers.length)
  const bits = Array.from(numbers, number => number.toString(2).padStart(from, '0')).join('')
  return Array.from({ length: Math.ceil(bits.length / to) }, (_, i) => bits.slice(i * to, (i + 1) * to))
}

function encodeBase32(text: string): string {
  const length = 8 * Math.ceil(byteLength(text) / 5)
  if (isUnreadable(text)) return unknown(length)
  const digits = regroupBits(utf8ToBytes(text), 8, 5).map(bits => BASE32[Number.parseInt(bits.padEnd(5, '0'), 2)])
  return digits.join('').padEnd(length, '=')
}

function decodeBase32(written: string): string {
  const text = written.replace(/[\r\n]/g, '')
  const digits = /^([A-Z2-7]*)(?:={6}|={3,4}|=)?$/.exec(text)?.[1]
  if (digits === undefined || text.length % 8 !== 0) return PLACEHOLDER
  const bytes = regroupBits(
    Array.from(digits, digit => BASE32.indexOf(digit)),
    5,
    8,
  ).filter(bits => bits.length === 8)
  return new TextDecoder().decode(Uint8Array.from(bytes, bits => Number.parseInt(bits, 2)))
}

const checksum = (hash: (bytes: Uint8Array) => Uint8Array, length: number) =>
  defineFunction('s', text => (isUnreadable(text) ? unknown(length) : bytesToHex(hash(utf8ToBytes(text)))))

function adler32(text: string): string {
  let a = 1
  let b = 0
  for (const byte of utf8ToBytes(text)) {
    a = (a + byte) % 65521
    b = (b + a) % 65521
  }
  return isUnreadable(text) ? unknown(10) : String(b * 65536 + a)
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text)
    return true
  } catch {
    return false
  }
}

/**
 * Parses the argument of fromYaml or fromJson; undefined if it is invalid. JSON also goes through the YAML parser, to
 * track source locations.
 */
function parse(input: Result, format: 'yaml' | 'json'): Value | undefined {
  const text = toPlainValue(input)
  if (typeof text !== 'string') throw new RenderError('wrong type for an argument: expected string')
  spendSteps(text.length / 2)
  if (format === 'json' && !isJson(text)) return undefined
  // YAML lacks some of JSON's escapes.
  const hasEscapes = format === 'json' && /\\[/u]|\t/.test(text)
  try {
    const source = isTraced(input) && !hasEscapes ? input : NOWHERE
    return readYamlValues(hasEscapes ? JSON.stringify(JSON.parse(text)) : text, source).next().value ?? null
  } catch (error) {
    if (error instanceof RenderError && error.kind === 'failure') return undefined
    throw error
  }
}

/** Helm returns the message of an error as a value. */
const parseMap = (format: 'yaml' | 'json') =>
  defineFunction('r', text => {
    const value = parse(text, format)
    return isDict(value) ? value : createDict(value === null ? {} : { Error: PLACEHOLDER })
  })

const parseList = (format: 'yaml' | 'json') =>
  defineFunction('r', text => {
    const value = parse(text, format)
    if (isList(value)) return value
    return value === null ? NIL_LIST : createList([PLACEHOLDER])
  })

const escapeHtml = (json: string): string =>
  json.replace(/[<>&\u2028\u2029]/g, char => `\\u${formatHex(char.charCodeAt(0), 4)}`)

const each = (names: string, value: Functions[string]): Functions =>
  Object.fromEntries(names.split(' ').map(name => [name, value]))

export const ENCODING_FUNCTIONS: Functions = {
  toYaml: defineFunction('a', value => toYaml(value)),
  toYamlPretty: defineFunction('a', value => toYaml(value, true)),
  toJson: defineFunction('a', value => escapeHtml(toJson(value))),
  toPrettyJson: defineFunction('a', value => escapeHtml(toJson(value, '\n'))),
  toRawJson: defineFunction('a', value => toJson(value)),
  fromYaml: parseMap('yaml'),
  fromJson: parseMap('json'),
  fromYamlArray: parseList('yaml'),
  fromJsonArray: parseList('json'),
  // This one is Sprig's, which accepts any JSON.
  mustFromJson: defineFunction('r', text => {
    const value = parse(text, 'json')
    if (value === undefined) throw new RenderError('mustFromJson cannot parse its text')
    return value
  }),
  b64enc: defineFunction('s', encodeBase64),
  b64dec: defineFunction('s', decodeOrUnknown),
  b32enc: defineFunction('s', encodeBase32),
  b32dec: defineFunction('s', decodeBase32),
  sha1sum: checksum(sha1, 40),
  sha256sum: checksum(sha256, 64),
  sha512sum: checksum(sha512, 128),
  adler32sum: defineFunction('s', adler32),
  // Like `helm template`, which has no cluster and no DNS.
  lookup: defineFunction('ssss', () => new Map()),
  getHostByName: defineFunction('s', () => ''),
  shuffle: defineFunction('s', text => unknown(text.length)),
  htpasswd: defineFunction('ss', user => `${user}:${PLACEHOLDER}`),
  uuidv4: defineFunction('', () => unknown(36)),
  ...each('randAlphaNum randAlpha randNumeric randAscii', defineFunction('i', unknown)),
  ...each(
    'now date dateInZone date_in_zone htmlDate htmlDateInZone toDate unixEpoch ago randBytes randInt genPrivateKey bcrypt derivePassword encryptAES decryptAES',
    defineFunction('a*', () => PLACEHOLDER),
  ),
  // Cilium's chart tests whether a text is a duration by adding it to the time.
  ...each(
    'dateModify date_modify must_date_modify',
    defineFunction('sa', duration =>
      /^[-+]?(?=.*[1-9])(?:[\d.]+(?:ns|us|µs|ms|s|m|h))+$/.test(duration) ? unknown(2) : PLACEHOLDER,
    ),
  ),
  ...each(
    'genCA genCAWithKey genSelfSignedCert genSelfSignedCertWithKey genSignedCert genSignedCertWithKey buildCustomCert',
    defineFunction('a*', () => createStruct('sprig.certificate', { Cert: PLACEHOLDER, Key: PLACEHOLDER })),
  ),
}

export const sha256Hex = (text: string): string => bytesToHex(sha256(utf8ToBytes(text)))
