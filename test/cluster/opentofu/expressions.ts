/** Generates expressions of HCL. In a form, § and a letter stand for an expression of that sort. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: These are templates of HCL.
import * as fc from 'fast-check'
import type { HclCase } from '../../support/hcl.ts'

const split = (...lines: string[]) => lines.flatMap(line => line.split(' ¦ '))

/** Numbers, booleans, strings, lists of strings, lists of numbers, maps, sets, primitive values, and any values. */
const LEAVES = {
  n: split('0 ¦ 1 ¦ 2 ¦ 3 ¦ 1 ¦ 2 ¦ 7 ¦ 10 ¦ -1 ¦ -3 ¦ 0.5 ¦ 0.1 ¦ 1.0e3 ¦ 2.50 ¦ 9007199254740993'),
  b: split('true ¦ false'),
  s: split(
    '"" ¦ "a" ¦ "b" ¦ "a" ¦ "a,b" ¦ "Web-app_1 x" ¦ " a b\\n" ¦ "1" ¦ "true" ¦ "a/b/c.yaml" ¦ "/a//b/" ¦ "größe" ¦ "日本"',
    '"e\\u0301" ¦ "😀" ¦ "ｚ" ¦ "a\\r\\nb\\n\\n" ¦ "<\\"\\\\>" ¦ "$${a}%%{b}" ¦ "#a" ¦ "\\u0085a\\ufeff" ¦ "$a%" ¦ "İΣ"',
  ),
  l: split('[] ¦ ["a"] ¦ ["b", "a", "b"] ¦ ["a", "", "c",]'),
  i: split('[1] ¦ [10, 2, 2] ¦ [0, 1]'),
  m: split('{} ¦ { a = "x" } ¦ { b = 1, a = "y" } ¦ { "a" : true, c = false } ¦ { a = 1, b = 2 }'),
  t: split('toset(["b", "a"]) ¦ toset([]) ¦ toset([10, 9])'),
  p: split('1 ¦ "a" ¦ true'),
  a: split('null ¦ 1 ¦ "a" ¦ [] ¦ { a = { b = [1] } } ¦ [{ a = 1 }, { a = "x" }]'),
}

type Sort = keyof typeof LEAVES

export const FORMS: Record<Sort, string[]> = {
  n: split(
    '§n + §n ¦ §n - §n ¦ §n * §n ¦ §n / §n ¦ §n % §n ¦ -(§n) ¦ (§n) ¦ §n - §n * §n - §n ¦ (§b ? §n : §b ? §n : §n)',
    'abs(§n) ¦ ceil(§n) ¦ floor(§n) ¦ max(§n, §n) ¦ min(§i...) ¦ tonumber(§s) ¦ length(§s) ¦ length(§l) ¦ length(§m)',
    'length(§t) ¦ index(§l, §s) ¦ sum(§i) ¦ -[§n][0] ¦ §n + { a = §n }.a',
  ),
  b: split(
    '§b && §b ¦ §b || §b ¦ §b || §b && §b ¦ !(§b) ¦ !true == §b ¦ §n < §n ¦ §n <= §n ¦ §n > §n ¦ §n >= §n ¦ (§a) == (§a)',
    '§s != §s ¦ §s == "" ¦ can(§a) ¦ tobool(§p) ¦ alltrue([§b, §b]) ¦ anytrue([§b, §b]) ¦ contains(§l, §s)',
    'contains(§t, §p) ¦ startswith(§s, §s) ¦ endswith(§s, §s) ¦ strcontains(§s, §s) ¦ (§b ? §b ? §b : §b : §b)',
  ),
  s: split(
    '"§q§q" ¦ "x§q§q§q" ¦ (<<EOT\n§h§h§hEOT\n) ¦ (<<-EOT\n§h§h§h  EOT\n) ¦ (<<-EOT\r\n  a\r\n   ${§s}\r\n  EOT\r\n)',
    'chomp(§s) ¦ format("%s-%v", §p, §p) ¦ format("%d%%%q", §n, §s) ¦ format("%[2]s%[1]s", §s, §s) ¦ format("%03d", §n)',
    'format("%s", §s, §s) ¦ format(§s) ¦ format("%v", §a) ¦ indent(2, §s) ¦ join(§s, §l) ¦ join("-", §t, §i) ¦ lower(§s)',
    'upper(§s) ¦ title(§s) ¦ jsonencode(§a) ¦ tostring(§n) ¦ trimspace(§s) ¦ base64encode(§s) ¦ basename(§s) ¦ dirname(§s)',
    'base64decode(base64encode(§s)) ¦ base64decode("/w==") ¦ regex("[a-z]+", §s) ¦ replace(§s, §s, §s) ¦ sha256(§s)',
    'replace(§s, "/(a)|b*/", "<$1$${1}x$2>") ¦ substr(§s, §n, §n) ¦ trim(§s, §s) ¦ trimprefix(§s, §s) ¦ trimsuffix(§s, §s)',
    'coalesce(§s, §s) ¦ (§b ? §s : §p) ¦ nonsensitive(sensitive(§s)) ¦ yamlencode({ a = §i, b = { c = §b }, d = [] })',
  ),
  l: split(
    '[§s, §s] ¦ split(§s, §s) ¦ regexall("[a-z]", §s) ¦ regex("(.)(b)?", §s) ¦ coalescelist(§l, §l) ¦ concat(§l, §l)',
    'flatten([§l, [§t], §s]) ¦ keys(§m) ¦ reverse(§l) ¦ slice(§l, §n, §n) ¦ tolist(§l) ¦ tolist(§t) ¦ compact(§l) ¦ sort(§l)',
    'distinct(§l) ¦ [for x in §l : upper(x) if x != §s] ¦ [for k, v in §m : "${k}=${v}"] ¦ [for k, v in §t : k]',
    '(§b ? §l : §l) ¦ formatlist("%s:%s", §l, §s) ¦ formatlist("%s%s", §l, §i) ¦ [{ a = §s }, { a = §s }][*].a',
  ),
  i: split('[§n, §n] ¦ range(§n) ¦ range(§n, §n) ¦ range(§n, §n, §n) ¦ [for i, x in §l : i] ¦ distinct(§i)'),
  m: split(
    '{ a = §p, (§s) = §p } ¦ merge(§m, null, §m) ¦ merge([§m, §m]...) ¦ tomap(§m) ¦ zipmap(§l, §i) ¦ (§b ? §m : §m)',
    '{ for x in §l : x => §p } ¦ { for k, v in §m : "x${k}" => v if §b } ¦ regex("(?P<a>.)(?P<b>b)?", §s)',
  ),
  t: split('toset(§l) ¦ toset([§p, §p]) ¦ setunion(§t, §l) ¦ setintersection(§t, §l) ¦ setsubtract(§t, §l)'),
  p: split('§n ¦ §b ¦ §s ¦ §s'),
  a: split(
    '§p ¦ §l ¦ §i ¦ §m ¦ §t ¦ [§a, §a] ¦ { a = §a } ¦ try(§a, §a) ¦ try((§m).b, §a) ¦ (§l)[§n] ¦ (§m)[§s] ¦ (§i).0 ¦ (§a)[*]',
    '(§a)[*].a ¦ [{ a = §l }].*.a[0] ¦ [{ a = §l }][*].a[0] ¦ [{ a = [{ b = §p }] }][*].a[*].b ¦ element(§l, §n) ¦ one(§l)',
    'lookup(§m, §s, §p) ¦ lookup(tomap(§m), "c", §p) ¦ values(§m) ¦ setproduct(§l, §i) ¦ setproduct(§t, §l) ¦ "${§a}"',
    'coalesce(null, §p, §p) ¦ jsondecode(jsonencode(§a)) ¦ jsondecode(§s) ¦ yamldecode(yamlencode(§a)) ¦ yamldecode("§y")',
    '{ for x in §l : x => §p... } ¦ (§b ? [§p] : [§p, §p]) ¦ (§b ? { a = §i } : { a = §l }) ¦ concat(tolist(§i), sort(§l))',
    'tolist([§m, §m]) ¦ [for x in [§m] : x.b if §b] ¦ regexall("(a)(.)?", §s) ¦ (§b ? §l : §t) ¦ concat(§i, §l)',
    // Arguments of the wrong type.
    'length(§a) ¦ concat(§a) ¦ element(§a, 0) ¦ keys(§a) ¦ merge(§a) ¦ upper(§a) ¦ sort(§a) ¦ compact(§a) ¦ toset(§a)',
    'join("", §a) ¦ flatten(§a) ¦ coalescelist(§a, [1]) ¦ sum(§a) ¦ (§a) || §b ¦ §b && (§a) ¦ slice(§a, 0, 0) ¦ "a${§a}"',
  ),
}

/** The parts of quoted templates, the lines of heredocs, and YAML. */
const TEXTS: Record<string, string[]> = {
  q: split(
    'a ¦   ¦ \\n ¦ ü ¦ ${§p} ¦  ${~ §s ~}  ¦ $${x} ¦ %%{x} ¦ #  ¦ //',
    '%{ if §b } y %{~ else ~} n %{ endif } ¦ %{ for x in §l }${x},%{ endfor }',
  ),
  h: split(
    'a\n ¦   b: "ü"\\n\n ¦     # c ${§p}\n ¦ \n ¦   \n ¦ \td\r\n ¦   ${§s}\n ¦   $${x} %%{y} $ %\n ¦   ${~ §s ~}  \n ¦ # e\n',
    '  %{ if §b ~}\n    y\n  %{~ else }\n   n\n  %{ endif ~}\n ¦   %{~ for k, v in §m ~}\n  - ${k}\n  %{~ endfor ~}\n',
    '  /* f\n ¦   // g\n ¦   EOTX\n ¦   x EOT\n',
  ),
  y: split(
    'a: yes ¦ [on, n, ~, Null] ¦ 010 ¦ 0x1F ¦ 0o17 ¦ 1_000 ¦ 1e3 ¦ 1.10 ¦ 2001-01-02 ¦ 1: a ¦ y: 1 ¦ 1.0: a ¦  ¦ # a ¦ ---',
    'a: &x {b: 1}\\nc: {<<: *x} ¦ a: 1\\na: 2 ¦ a: ${§n} ¦ 0b11 ¦ .inf ¦ !!binary YQ== ¦ a: 1\\n--- ¦ 12345678901234567890 ¦ 09',
  ),
}

/** A leaf is written between « and », so that a test can replace it. */
const generate: (sort: string, depth: number) => fc.Arbitrary<string> = (sort, depth) => {
  const texts = TEXTS[sort]
  if (texts) return fc.constantFrom(...texts).chain(form => fill(form, depth))
  const leaf = fc.constantFrom(...LEAVES[sort as Sort]).map(text => `«${text}»`)
  const form = fc.constantFrom(...FORMS[sort as Sort]).chain(text => fill(text, depth - 1))
  return depth <= 0 ? leaf : fc.oneof(leaf, form)
}

export const fill = (form: string, depth: number): fc.Arbitrary<string> =>
  fc
    .tuple(...form.split(/§(.)/).map((part, i) => (i % 2 === 0 ? fc.constant(part) : generate(part, depth))))
    .map(parts => parts.join(''))

export const removeMarks = (text: string): string => text.replace(/[«»]/g, '')

export const templateFiles: fc.Arbitrary<HclCase> = fc
  .tuple(fc.constantFrom('', '', '\ufeff'), fill('§h§h§h', 0), fc.constantFrom('', 'end', '${v}', '${v ~}\n', '$'))
  .map(parts => ({ expression: 'templatefile(FILE, { v = 1 })', template: removeMarks(parts.join('')) }))

const VARIABLES: readonly (readonly [type: string, form: string])[] = [
  ['string', '§p'],
  ['list(string)', '[§p, §p, null]'],
  ['set(string)', '§i'],
  ['list(any)', '[§s, §p]'],
  ['map(any)', '{ a = §l, b = §i }'],
  ['map(string)', '§m'],
  ['tuple([string, number])', '[§p, "2"]'],
  ['object({ a = optional(string, 5), b = optional(any), z = optional(list(string), [1]) })', '§m'],
  [
    'list(object({ a = optional(string), o = optional(object({ x = optional(bool, "true") }), {}) }))',
    '[§m, { a = null }]',
  ],
  ['map(object({ a = optional(any, "d") }))', '{ x = { a = §n }, y = {} }'],
]

export const variables: fc.Arbitrary<HclCase> = fc
  .constantFrom(...VARIABLES)
  .chain(([type, form]) => fill(form, 0).map(expression => ({ expression: removeMarks(expression), type })))
