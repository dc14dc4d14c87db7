/** Converts a helm command to a release, and finds the variable that must be decided to know more about it. */

import { fileNameOfPath } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { ChartFile, ValuesLayer } from '../../helm/model/types.ts'
import type { ChartReference, InstalledRelease, Unknown } from '../plan.ts'
import { resolveChartArgument } from './chart.ts'
import { type Flag, parseArguments } from './flags.ts'
import { matchFiles, toAbsolute } from './paths.ts'
import { addProgramPaths, type HelmCall, type Run } from './programs.ts'
import { readSetFlag, SET_FLAGS } from './set-flags.ts'
import { isKnown, MARKER, type Split, type Symbols } from './symbols.ts'

export interface ReadRelease {
  release: InstalledRelease
  call: HelmCall
  /** These tell releases apart, even if they have unknown parts. */
  name: string
  namespace: string
  reusesValues: boolean
  split: Split | undefined
}

const isEncrypted = memoizeByObject((file: ChartFile) => /^sops:/m.test(file.text()))
const isOn = ({ value, addedBy }: Flag): boolean =>
  addedBy === undefined && isKnown(value) && !/^(?:false|none)$/.test(value)

const isInFiles = (chart: ChartReference): boolean =>
  chart.type === 'local' || (chart.type === 'archive' && chart.paths.length > 0)

export const toSuffix = (text: string): string =>
  fileNameOfPath(text.trim())
    .replace(/\.ya?ml$/, '')
    .replace(/^values[.-]/, '')

/** A variable that is a part of a name picks a file. One that is a folder or a whole file name counts as its default. */
function toValuesPath(text: string, folder: string, symbols: Symbols): string {
  const expand = (path: string): string =>
    path.replace(MARKER, (marker, at: number) => {
      const { fallback } = symbols.sole(marker) ?? {}
      if (fallback === undefined) return marker
      const isWhole = at + marker.length === path.length || (at === 0 && /^\.*$/.test(fallback))
      return isWhole || symbols.withDefaults(fallback).includes('/')
        ? symbols.limit(symbols.budget.nest(() => expand(fallback)))
        : marker
    })
  const path = expand(text.replace(/^secrets:\/\//, ''))
  const startsUnknown = /^\ue010\d+\ue011(?:\/|$)/.test(symbols.withDefaults(path))
  return startsUnknown || path.includes('://') ? path : toAbsolute(symbols.withDefaults(folder), path)
}

function splitByFiles(path: string, run: Run): Split | undefined {
  const { symbols } = run
  const [variable] = symbols.list(path)
  if (!variable || path.endsWith('\ue011')) return undefined
  const fitting = new Set(matchFiles(run.paths.files, path).map(([value = '']) => value))
  symbols.budget.spend(fitting.size)
  const fallback = variable.fallback && symbols.withDefaults(variable.fallback)
  const values = new Set([...(fallback && isKnown(fallback) ? [fallback] : []), ...[...fitting].sort()])
  const options = [...values].map(value => ({ suffix: value, choices: { [variable.key]: value } }))
  return fitting.size > 0 ? { options, isEager: true } : undefined
}

function splitByBranches(texts: readonly string[], symbols: Symbols): Split | undefined {
  const { split, branches } =
    texts.flatMap(text => symbols.list(symbols.withDefaults(text))).find(value => value.split) ?? {}
  if (!split || split.isEager) return split
  const options = split.options.map(({ suffix, choices }, arm) => {
    const branch = branches?.[arm] ?? ''
    // What follows an equals sign can be a value of --set.
    const value = branch.includes('=') ? '' : toSuffix(branch)
    return { choices, suffix: /^(?:then|else|true|\d)$/.test(suffix) && /^[\w.-]+$/.test(value) ? value : suffix }
  })
  return { options }
}

function describeSource(text: string): string {
  if (text === '-') return 'standard input'
  return text.includes('://') ? 'a URL' : `the file ${fileNameOfPath(text).replace(/[\ue012-\ue014]/g, '.')}`
}

function readPostRenderer(program: string, flags: readonly Flag[], call: HelmCall, run: Run): Unknown {
  const { symbols, paths } = run
  const words = [program, ...flags.filter(({ name }) => name === 'post-renderer-args').map(({ value }) => value)]
  // The script can also be an argument, as with "--post-renderer bash".
  const absolutePaths = words.map(word => toValuesPath(word, call.folder, symbols))
  for (const path of absolutePaths) addProgramPaths(path, run)
  const files = absolutePaths.flatMap(path => paths.findFile(path) ?? [])
  for (const file of files) run.inputs.add(file)
  const texts = files.map(file => file.unreadReason ?? file.text())
  return {
    title: 'a post-renderer',
    text: [...words.map(word => symbols.describe(word)), ...texts].join('\n'),
    affectsAllObjects: true,
  }
}

function readValues(flags: readonly Flag[], call: HelmCall, start: string, run: Run) {
  const { symbols, paths } = run
  const sources: (ValuesLayer | Unknown)[] = []
  const toUnknown = (text: string, title: string): Unknown => ({
    title: symbols.list(text)[0]?.title ?? title,
    text: symbols.describe(text),
  })
  let editableFile: string | undefined
  let split: Split | undefined
  for (const { value, addedBy } of flags.filter(({ name }) => name === 'values'))
    for (const text of value.split(',')) {
      const absolute = toValuesPath(text, call.folder, symbols)
      const path = paths.resolve(absolute, start)
      if (path !== undefined && addedBy === undefined) split ??= splitByFiles(path, run)
      const file = path === undefined ? undefined : paths.files.fileAt(path)
      const isPlain = file && !file.unreadReason && !isEncrypted(file) && addedBy === undefined
      const isWritten = (run.written.get(absolute.replaceAll('/./', '/')) ?? call.writes) < call.writes
      const title = describeSource(text)
      if (isPlain) sources.push({ file })
      else if (file) run.inputs.add(file)
      if (!isPlain || isWritten)
        sources.push({ ...toUnknown(text, title), ...(file && !isPlain && { text: file.text() }) })
      editableFile = isPlain && !isWritten && /\.ya?ml$/.test(file.path) ? file.path : undefined
    }
  for (const kind of SET_FLAGS)
    for (const flag of flags) if (flag.name === kind) sources.push(readSetFlag(flag, call.origin, symbols))
  for (const { name, value } of flags) {
    if (name === '') sources.push(toUnknown(value, 'an unknown argument'))
    if (name === 'post-renderer') sources.push(readPostRenderer(value, flags, call, run))
  }
  const values = sources.filter((source): source is ValuesLayer => !('title' in source))
  return { values, unknown: sources.filter(source => 'title' in source), editableFile, split }
}

/** Returns undefined if the command installs nothing. */
export function readHelmCall(call: HelmCall, run: Run): ReadRelease | { split: Split } | undefined {
  const { symbols, paths } = run
  const { flags, name = '', chart: chartWord } = parseArguments(call.words, symbols)
  const isSet = (pattern: RegExp): boolean => flags.some(flag => pattern.test(flag.name) && isOn(flag))
  if (chartWord === undefined || isSet(/^(?:dry-run|help|h)$/)) return undefined
  const readFlag = (wanted: string): string | undefined => {
    const flag = flags.findLast(candidate => candidate.name === wanted)
    return flag && symbols.withDefaults(flag.addedBy ?? flag.value)
  }
  const namespace = readFlag('namespace') ?? symbols.withDefaults(call.namespace ?? '')
  const files = flags.filter(flag => flag.name === 'values' && flag.addedBy === undefined).map(({ value }) => value)
  const eager = flags
    .filter(flag => /^(?:set.*|)$/.test(flag.name))
    .flatMap(({ value }) => symbols.list(value))
    .find(value => value.split?.isEager)
  const branches =
    splitByBranches([...files, chartWord, namespace, name, call.folder], symbols) ??
    (eager?.split && { ...eager.split, isForSet: true })
  const given = {
    chart: symbols.withDefaults(chartWord),
    repository: readFlag('repo'),
    version: readFlag('version') ?? '',
    folder: symbols.withDefaults(call.folder),
  }
  const readings = paths.starts.flatMap(start => {
    const chart = resolveChartArgument({ ...given, start }, run, call.origin.file)
    const read = readValues(flags, call, start, run)
    return chart
      ? [{ chart, ...read, score: (isInFiles(chart) ? 1000 : 0) + read.values.length + (read.split ? 1 : 0) }]
      : []
  })
  const [best] = readings.sort((a, b) => b.score - a.score)
  if (!best) return branches && { split: branches }
  const toName = (text: string): string | undefined => (/^[a-z\d][a-z\d.-]*$/.test(text) ? text : undefined)
  const { chart, values, unknown, editableFile } = best
  const context = readFlag('kube-context') ?? ''
  const names = { name: toName(symbols.withDefaults(name)), namespace: toName(namespace) }
  return {
    release: {
      origin: call.origin,
      chart,
      ...names,
      context: context !== '' && isKnown(context) ? context : undefined,
      values,
      unknown,
      editableFile,
      skipCrds: isSet(/^skip-crds$/) || undefined,
    },
    call,
    name: symbols.describe(symbols.withDefaults(name)),
    namespace: symbols.describe(namespace),
    reusesValues: isSet(/^(?:reset-then-)?reuse-values$/),
    split: branches ?? best.split,
  }
}
