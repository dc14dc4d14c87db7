/** Finds the chart of a command in another language. The folder in which it runs is not known, so its chart decides that. */

import { fileNameOfPath, isArchive } from '../../base/file-names.ts'
import { canBecomeText, hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { blankCommentLines } from '../unevaluated-text.ts'
import { findMentionedCharts } from '../unread-releases.ts'
import { type Arguments, type Flag, parseArguments } from './flags.ts'
import { rootOf } from './paths.ts'
import type { HelmCall, Run } from './programs.ts'
import { readHelmCall } from './release.ts'
import { ROOT, toPlaceholders } from './symbols.ts'

/** The charts that a path can mean if the command runs in another folder, or if the path has a variable. */
function findPossibleCharts(path: string, text: string, chartFolders: ReadonlySet<string>): string[] {
  if (path.includes('://')) return []
  if (/^[.\ue000]*$/.test(path) || isArchive(path)) return findMentionedCharts(blankCommentLines(text), chartFolders)
  const fitting = [...chartFolders].filter(folder => canBecomeText(`${PLACEHOLDER}/${path}`, `/${folder}`))
  return fitting.length > 0 || hasPlaceholder(fileNameOfPath(path)) ? fitting : findMentionedCharts(path, chartFolders)
}

/** `text` is the file or step with the call. Returns one call for each chart that it can mean. */
export function placeCall(call: HelmCall, text: string, run: Run): HelmCall[] {
  const { symbols, paths } = run
  const { chartFolders } = paths.files
  const read = readHelmCall(call, run)
  const type = read && 'release' in read ? read.release.chart.type : undefined
  const written = parseArguments(call.words, symbols)
  if (written.chart === undefined || type === 'local') return [call]
  const chart = symbols.withDefaults(written.chart)
  const tail = toPlaceholders(chart).replace(/^(?:[.\ue000\ue012-\ue014]{0,2}\/)+|\/+$/g, '')
  const isRemote = type === 'remote' && ![...chartFolders].some(folder => folder.endsWith(`/${tail}`))
  const folders = isRemote ? [] : findPossibleCharts(tail, text, chartFolders)
  if (folders.length === 0) return type === 'remote' || type === 'archive' ? [call] : []
  const chartPaths = folders.map(folder => `${ROOT}/${folder.slice(rootOf(paths.files).length)}`)
  const [path = ''] = chartPaths
  if (folders.length > 1 || hasPlaceholder(fileNameOfPath(tail))) return guessCalls(call, written, chartPaths, run)
  const isRelative = (tail === '.' || path.endsWith(`/${tail}`)) && /^(?:\.\/?$|(?:\.\/)?\w)/.test(chart)
  const start = /^\.?$/.test(tail) ? path : path.slice(0, -tail.length - 1)
  const words = call.words.map(word => (word === written.chart ? path : word))
  return [{ ...call, words, folder: isRelative ? start : call.folder }]
}

const isValue = ({ name }: Flag): boolean => /^(?:set.*|values|)$/.test(name)

const toWord = ({ name, value }: Flag): string =>
  name ? `--${name}${value && '='}${value}` : `--${value.replace(/^-+/, '')}`

/** If the chart is a guess, the keys that the command sets are unknown. */
function guessCalls(call: HelmCall, { name, flags }: Arguments, charts: readonly string[], { symbols }: Run) {
  const values = flags.filter(isValue).map(toWord).join(' ')
  const guessed = symbols.create({ key: symbols.describe(values), title: 'a helm command', branches: [values, ''] })
  const otherWords = flags.filter(flag => !isValue(flag)).map(toWord)
  return (values === '' ? [] : charts).map(chart => ({
    ...call,
    words: [(charts.length === 1 && name) || symbols.computed(chart), chart, ...otherWords, guessed],
  }))
}
