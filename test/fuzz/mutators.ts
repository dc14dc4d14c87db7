import type { Random } from '../support/random.ts'

/** Returns a mutation of `text`. `other` is a second input to splice parts from. */
type Mutator = (text: string, random: Random, other: string) => string

const pick = <T>(random: Random, from: readonly T[]): T => from[random(from.length)] as T

const linesOf = (text: string): string[] => text.split(/(?<=\n)/)

/** Some neighboring lines, most often few. */
function someLines(lines: readonly string[], random: Random): { from: number; to: number } {
  const from = random(lines.length)
  return { from, to: from + 1 + random(1 + random(8)) }
}

/** Changes some neighboring lines. */
const inLines =
  (change: (lines: string[], random: Random, other: string) => string[]): Mutator =>
  (text, random, other) => {
    const lines = linesOf(text)
    const { from, to } = someLines(lines, random)
    return [...lines.slice(0, from), ...change(lines.slice(from, to), random, other), ...lines.slice(to)].join('')
  }

const TOKEN = /[^\s:,[\]{}"'#]+|["'][^"'\n]*["']/g

/** Changes one word, or one quoted string. */
const inToken =
  (change: (token: string, random: Random, tokens: readonly string[]) => string): Mutator =>
  (text, random) => {
    const tokens = [...text.matchAll(TOKEN)]
    const chosen = tokens[random(tokens.length)]
    if (!chosen) return text
    const all = tokens.map(([token]) => token)
    const end = chosen.index + chosen[0].length
    return text.slice(0, chosen.index) + change(chosen[0], random, all) + text.slice(end)
  }

const inCharacters =
  (change: (part: string, random: Random) => string): Mutator =>
  (text, random) => {
    const from = random(text.length + 1)
    const to = from + random(12)
    return text.slice(0, from) + change(text.slice(from, to), random) + text.slice(to)
  }

const SCALARS = [
  ...[
    '""',
    "''",
    '~',
    'null',
    'yes',
    'off',
    '{}',
    '[]',
    '[[]]',
    '{a: {}}',
    '- a',
    '|',
    '>-',
    '|+2',
    '*',
    '/',
    '.',
    '..',
  ],
  ...[
    '0',
    '-1',
    '0x1F',
    '0o17',
    '1_000',
    '1e400',
    '.inf',
    '.nan',
    '99999999999999999999',
    '65536',
    '2001-01-01',
    '12:30:45',
  ],
  ...['__proto__', 'constructor', 'toString', '<<', '&a b', '*a', '!!binary eA==', '!!str', '!x y', '? a', '%YAML 1.1'],
  ...[
    '"\\u0085"',
    '"\\ud800"',
    '"\\0"',
    '"a\\\n  b"',
    '\u0085',
    '\u2028',
    '\ufeff',
    '\ud800',
    '😀',
    'a\tb',
    'é',
    '"',
    "'",
    '`',
    '@',
  ],
  ...['10.0.0.0/8', '10.0.0.1/8', '::/0', '::ffff:1.2.3.4/96', '300.1.1.1', '0.0.0.0/0'],
  ...[
    'pods/*',
    '*/*',
    'system:masters',
    'system:serviceaccount:a',
    'kube-system',
    'v1',
    'audit.k8s.io/v1',
    'List',
    'ConfigMap',
  ],
  ...[
    '{{ .Values.x }}',
    '{{- if x }}',
    '{{',
    '{% if a %}',
    '$' + '{X}',
    `${'a'.repeat(300)}`,
    '{"a": ["b"]}',
    '\'{"a": "b\'',
  ],
]

const COMMENTS = [
  '# whichrule-disable-next-line audit/unreachable-rule -- why',
  '# whichrule-disable',
  '# whichrule-enable',
  '# explain: get pods -n shop --as alice',
  '# explain: shop/web -> db/postgres TCP 5432',
  '# expect: get pods -n shop --as alice => None',
  '# expect: shop/web -> db/postgres 5432 => allowed',
  '# expect: get pods =>',
  '# yaml-language-server: $schema=x',
]

const PIECES = [
  '\n',
  '\r',
  '\r\n',
  '\t',
  ' ',
  '  ',
  '- ',
  ': ',
  ':',
  '"',
  "'",
  '[',
  ']',
  '{',
  '}',
  ',',
  '#',
  '---\n',
  '...\n',
]

/** Each row is one thing that happens to texts. */
const MUTATORS: Record<string, Mutator> = {
  'leave lines out': inLines(() => []),
  'repeat lines': inLines(lines => [...lines, ...lines]),
  'swap lines': inLines(lines => lines.toReversed()),
  'indent lines': inLines((lines, random) => lines.map(line => ' '.repeat(1 + random(4)) + line)),
  'indent lines less': inLines((lines, random) =>
    lines.map(line => line.replace(new RegExp(`^ {1,${1 + random(4)}}`), '')),
  ),
  'take lines from another text': inLines((lines, random, other) => {
    const others = linesOf(other)
    const { from, to } = someLines(others, random)
    return [...lines, ...others.slice(from, to)]
  }),
  'write a comment': inLines(([first = '', ...lines], random) => [
    `${/^ */.exec(first)?.[0] ?? ''}${pick(random, COMMENTS)}\n`,
    first,
    ...lines,
  ]),
  'write a comment after a value': inLines(lines => lines.map(line => line.replace(/(\r?\n)?$/, ' # why$1'))),
  'make lines the text of a string': inLines(lines => ['x: |\n', ...lines.map(line => `  ${line}`)]),
  'write a hostile value': inToken((_, random) => pick(random, SCALARS)),
  'write a hostile value after another': inToken((token, random) => token + pick(random, SCALARS)),
  'write another value of the text': inToken((_, random, tokens) => pick(random, tokens)),
  'quote a value': inToken(
    (token, random) => pick(random, ['"', "'", '[', '{']) + token + pick(random, ['"', "'", ']', '}']),
  ),
  'misspell a word': inToken(
    (token, random) => token.slice(0, random(token.length)) + token.slice(1 + random(token.length)),
  ),
  'name a value and repeat it': inToken((token, random) => pick(random, [`&a ${token}`, '*a'])),
  'write a piece of syntax': inCharacters((part, random) => pick(random, PIECES) + part),
  'leave characters out': inCharacters(() => ''),
  'repeat characters': inCharacters(part => part + part),
  'end early': (text, random) => text.slice(0, random(text.length + 1)),
  'begin late': (text, random) => text.slice(random(text.length + 1)),
  'add the documents of another text': (text, _, other) => `${text}\n---\n${other}`,
  'end lines otherwise': (text, random) => text.replaceAll('\n', pick(random, ['\r\n', '\r', '\u0085', '\n\n'])),
  'put all in a List': text =>
    `apiVersion: v1\nkind: List\nitems:\n- ${text.replaceAll('\n', '\n  ').replaceAll('\n  ---', '\n-')}`,
  'put all in a ConfigMap': text =>
    `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  a.yaml: |\n    ${text.replaceAll('\n', '\n    ')}`,
}

const ALL = Object.values(MUTATORS)

/** A few mutations one after another. */
export function mutated(text: string, random: Random, other: string): string {
  let result = text
  for (let left = random(5); left > 0; left--) result = pick(random, ALL)(result, random, other)
  return result
}

/** Requests are usually one line: only what changes words and characters makes sense. */
export function mutatedRequest(request: string, random: Random, other: string): string {
  const names = [
    'write a hostile value',
    'write another value of the text',
    'misspell a word',
    'write a piece of syntax',
    'leave characters out',
    'repeat characters',
    'end early',
  ]
  const own = `${random(4) === 0 ? `${other} ` : ''}${request}`
  let result = own
  for (let left = random(4); left > 0; left--) result = MUTATORS[pick(random, names)]?.(result, random, other) ?? result
  return result
}
