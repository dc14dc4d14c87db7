/** Rewrites a request in plain English, such as "can alice get pods in shop?", to the words of a request line. */

import { findNearestWord } from '../kubernetes/nearest.ts'
import { findWellKnownUser, suggestVerb } from '../kubernetes/well-known.ts'
import { LINE_VERBS } from './verb-line.ts'
import { splitShellWords, type Word } from './words.ts'

/** A pattern and its replacement. "a|b" matches either word, and "$1" matches any word that is not a flag. */
type Rewrite = readonly [pattern: string, replacement: string]

/** Optional words at the start. Each row applies to the result of the previous one. */
const OPENINGS: readonly Rewrite[] = [
  ['can|could|may|does|will', ''],
  ['the $1 pod|pods|user|service', '$1'],
  ['user|pod|serviceaccount $1', '$1'],
  ['$1 can', '$1'],
  ['is $1 allowed|able to', '$1'],
  ['is', ''],
]

/** The start of a sentence about a connection or a mount. The first matching row counts. */
const STATEMENTS: readonly Rewrite[] = [
  ['traffic|connection|connect from $1 to $2', '$1 -> $2'],
  ['from $1 to $2', '$1 -> $2'],
  ['$1 resolve|resolves|use|uses dns|names', '$1 -> kube-system/kube-dns UDP 53'],
  ['$1 connect|connects|talk|talks to $2', '$1 -> $2'],
  ['$1 to|reach|reaches|call|calls $2', '$1 -> $2'],
  ['$1 mount|mounts volume $2', 'mount $1 volume $2'],
  ['$1 mount|mounts $2', 'mount $1 volume $2'],
]

/** Longer forms of the clauses of an API request. */
const CLAUSES: readonly Rewrite[] = [
  ['pod logs|log', 'pods/log'],
  ['in all namespaces', '-A'],
  ['in the namespace $1', 'in $1'],
  ['in the $1 namespace', 'in $1'],
  ['in namespace $1', 'in $1'],
  ['as any user', ''],
  ['as user|serviceaccount $1', 'as $1'],
]

/** Words that start a clause, and so are not the name in "in namespace NAME" or "as user NAME". */
const KEYWORDS: ReadonlySet<string> = new Set(['as', 'in', 'group', 'groups'])

/** Everyday words for API verbs. */
const VERB_SYNONYMS: ReadonlyMap<string, string> = new Map([
  ...['read', 'view', 'see', 'access'].map(word => [word, 'get'] as const),
  ...['change', 'modify', 'edit'].map(word => [word, 'update'] as const),
  ['remove', 'delete'],
])

const ARTICLES: ReadonlySet<string> = new Set(['a', 'an', 'the'])

/** The last word of a question such as "is reading a secret logged?". */
const PARTICIPLES: ReadonlySet<string> = new Set(['logged', 'audited', 'recorded', 'allowed', 'permitted'])

/** Common aliases of kubectl, which are not user names. */
const KUBECTL_ALIASES: ReadonlySet<string> = new Set(['k', 'kc', 'oc'])

/** Returns the words of the equivalent request line, or the same words if they are not a sentence. */
export function rewriteSentence(given: readonly Word[]): readonly Word[] {
  const words = withoutQuestionMark(given)
  return CLAUSES.reduce(rewriteClause, rewriteStart(words) ?? words)
}

/** Whether the text starts like a sentence. Many log lines do, such as "connected to db". */
export function isSentence(text: string): boolean {
  const words = splitShellWords(text)
  return !('problem' in words) && rewriteStart(words) !== undefined
}

function withoutQuestionMark(words: readonly Word[]): readonly Word[] {
  const last = words.at(-1)
  if (!last || last.quoted || !last.text.endsWith('?')) return words
  const text = last.text.slice(0, -1)
  return [...words.slice(0, -1), ...(text === '' ? [] : [{ ...last, text }])]
}

/** Rewrites the start of a sentence to request syntax. Returns undefined if the words do not start like a sentence. */
function rewriteStart(words: readonly Word[]): readonly Word[] | undefined {
  const first = words[0]?.text ?? ''
  if (LINE_VERBS.has(first) || first === 'mount' || first === 'kubectl') return undefined
  const statement = OPENINGS.reduce((rest, opening) => rewritePrefix(rest, opening) ?? rest, words)
  const isQuestion = statement.length < words.length
  return STATEMENTS.map(row => rewritePrefix(statement, row)).find(Boolean) ?? moveUserToFlag(statement, isQuestion)
}

/** Turns "alice gets a pod" into "get pod --as alice". Unless it is a question, a misspelled "kubectl" is not a user. */
function moveUserToFlag(words: readonly Word[], isQuestion: boolean): Word[] | undefined {
  const [user, ...predicate] = words
  if (!user) return undefined
  // In a question, a first word such as "deleting" is the verb, and there is no user.
  const requestWithoutUser = isQuestion && user.text.endsWith('ing') ? readPredicate(words) : undefined
  if (requestWithoutUser) return requestWithoutUser
  const isCommand = KUBECTL_ALIASES.has(user.text) || findNearestWord(user.text, ['kubectl']) !== undefined
  const request = isCommand && !isQuestion ? undefined : readPredicate(predicate)
  if (!request || user.text.toLowerCase() === 'i') return request
  // People name Kubernetes components without their prefix: kube-proxy is the user system:kube-proxy.
  const name = findWellKnownUser(`system:${user.text}`)?.name ?? user.text
  const flag = [
    { ...user, text: '--as', quoted: false },
    { ...user, text: name },
  ]
  const clauseStart = request.findIndex(({ text }, i) => i > 1 && (KEYWORDS.has(text) || text.startsWith('-')))
  return request.toSpliced(clauseStart < 0 ? request.length : clauseStart, 0, ...flag)
}

/** Turns "reading a secret logged" into "get secret". Returns undefined unless the words are a verb and its object. */
function readPredicate([action, ...following]: readonly Word[]): Word[] | undefined {
  const verb = action && readVerb(action.text)
  const object = following.slice(ARTICLES.has(following[0]?.text ?? '') ? 1 : 0)
  if (PARTICIPLES.has(object.at(-1)?.text ?? '')) object.pop()
  return action && verb !== undefined && object.length > 0 ? [{ ...action, text: verb }, ...object] : undefined
}

/** Finds the verb of "gets", "watches", "deleting" or "read". A word such as "write" is kept, so that the error explains it. */
function readVerb(word: string): string | undefined {
  const stem = word.replace(/ing$/, '')
  const spellings = [word, word.replace(/s$/, ''), word.replace(/es$/, ''), stem, `${stem}e`, stem.slice(0, -1)]
  const verbs = spellings.slice(0, stem === word ? 3 : undefined).map(text => VERB_SYNONYMS.get(text) ?? text)
  return verbs.find(verb => LINE_VERBS.has(verb) || suggestVerb(verb) !== undefined)
}

/** Replaces the first occurrence of a clause. */
function rewriteClause(words: readonly Word[], clause: Rewrite): readonly Word[] {
  const at = words.findIndex((_, start) => matchesAt(words, start, clause))
  return at < 0 ? words : [...words.slice(0, at), ...(rewritePrefix(words.slice(at), clause) ?? [])]
}

const matchesAt = (words: readonly Word[], start: number, [pattern]: Rewrite): boolean =>
  pattern.split(' ').every((part, i) => matchesWord(part, words[start + i]))

function matchesWord(part: string, word: Word | undefined): boolean {
  if (!word) return false
  if (part.startsWith('$')) return word.quoted || !(/^[-→]/.test(word.text) || KEYWORDS.has(word.text))
  return !word.quoted && part.split('|').includes(word.text.toLowerCase())
}

/**
 * Applies a rewrite at the start of the words, or returns undefined if it does not match. Captured words keep their
 * offsets for error messages.
 */
function rewritePrefix(words: readonly Word[], rewrite: Rewrite): Word[] | undefined {
  if (!matchesAt(words, 0, rewrite)) return undefined
  const [pattern, replacement] = rewrite
  const parts = pattern.split(' ')
  const offset = words[0]?.offset ?? 0
  const toWord = (text: string): Word =>
    (text.startsWith('$') ? words[parts.indexOf(text)] : undefined) ?? { text, offset, quoted: false }
  return [...replacement.split(' ').filter(Boolean).map(toWord), ...words.slice(parts.length)]
}
