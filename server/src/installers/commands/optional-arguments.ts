/** Leaves out the flags that a caller can add, as with "$@" or a Makefile's `HELM_ARGS ?=`, if no file adds any. */

import { fileNameOfPath } from '../../base/file-names.ts'
import { memoize, memoizeByObject } from '../../base/memoize.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import type { InstallerFiles } from '../plan.ts'
import { isScriptMention } from './callers.ts'
import { parseArguments } from './flags.ts'
import type { HelmCall, Run } from './programs.ts'
import { splitWords, type UnknownValue } from './symbols.ts'

interface Mention {
  file: ChartFile
  before: string
  after: string
  nextLine: string
}

function listMentions(file: ChartFile, word: string): Mention[] {
  if (file.unreadReason || !file.text().includes(word)) return []
  const lines = file
    .text()
    .replace(/[\\`^]\r?\n/g, ' ')
    .split(/\r?\n/)
    .filter(line => !/^\s*(?:#|$)/.test(line))
  return lines.flatMap((line, at) => {
    const parts = line.split(word)
    return parts
      .slice(1)
      .map((after, i) => ({ file, before: parts[i] ?? '', after, nextLine: lines[at + 1] ?? '' }))
      .filter(({ before, after }) => !/\w/.test(before.slice(-1) + after.slice(0, 1)))
  })
}

const findMentions = memoizeByObject(({ files }: InstallerFiles) =>
  memoize((word: string) => files.flatMap(file => listMentions(file, word))),
)

/** A script whose path is stored or handed on can get its arguments elsewhere. In YAML, they can be in the next line. */
const mayPassArguments = ({ before, after, nextLine }: Mention): boolean =>
  !/^["']?\s*(?:$|&&|\|\||[;|#]|\d?>)/.test(after) ||
  /=\S*$|[:?]= |^\w+ += |\b(?:xargs|source|for|parallel)\s|(?:^|\s)\. /.test(before) ||
  /^[\s-]*(?!run:|script:)[\w-]+: +\S*$/.test(before) ||
  /^\s*(?:- +["']?)?--?\w|^\s*(?:args|arguments):|^\s*["']?\$/.test(nextLine)

/** The plain assignments of the Makefile itself are evaluated. An empty one passes nothing. */
function mayPassVariable({ file, before, after }: Mention, ownFiles: readonly ChartFile[]): boolean {
  if (/\$[({]?$|\s## /.test(before)) return false
  const isPlain = /^ *(?:(?:export|override) +)*$/.test(before)
  if (isPlain && (ownFiles.includes(file) || /^\s*[:?]?=\s*(?:#|$)/.test(after))) return false
  return /^["']?\s*(?:[?+!]?=|:|<<)/.test(after) || /\bname: *["']?$/.test(before)
}

/** A file such as .env is not loaded, and can set any variable of the Makefile that includes it. */
const includesUnreadFile = (file: ChartFile, inputs: ReadonlySet<ChartFile>): boolean =>
  Array.from(file.text().matchAll(/^[-s]?include +(\S+)/gm), ([, path = '']) => fileNameOfPath(path)).some(
    name => ![...inputs].some(({ path }) => fileNameOfPath(path) === name),
  )

function isPassed({ key }: UnknownValue, file: ChartFile, { paths, inputs }: Run): boolean {
  const find = findMentions(paths.files)
  const isCall = (each: Mention) => each.file !== file && isScriptMention(file, each.before, each.after)
  if (key === '$@') return find(fileNameOfPath(file.path)).some(each => isCall(each) && mayPassArguments(each))
  return includesUnreadFile(file, inputs) || find(key.slice(1)).some(each => mayPassVariable(each, [file, ...inputs]))
}

const describeOmission = ({ key, fallback }: UnknownValue, { path }: ChartFile): string =>
  key === '$@'
    ? `${fileNameOfPath(path)} gets no further arguments`
    : `${key.slice(1)} ${fallback ? 'has its default' : 'is empty'}`

/** A word that is the release's name, the chart or the value of a flag stays unknown, because the command needs it. */
export function omitOptionalArguments(call: HelmCall, file: ChartFile, run: Run): HelmCall {
  const { symbols } = run
  if (!call.words.some(word => symbols.sole(word)?.isOptional)) return call
  const { flags, name, chart } = parseArguments(call.words, symbols)
  const needed = [name, chart, ...flags.filter(flag => flag.name !== '').map(({ value }) => value)]
  if (name === undefined) return call
  const omit = (word: string): string[] => {
    const value = symbols.sole(word)
    const isFlags = !needed.includes(word) && flags.some(flag => flag.value === word)
    if (!value?.isOptional || !isFlags || isPassed(value, file, run)) return [word]
    run.assumptions.add(describeOmission(value, file))
    return splitWords(value.fallback?.replace(/["']/g, '') ?? '').flatMap(omit)
  }
  return { ...call, words: call.words.flatMap(omit) }
}
