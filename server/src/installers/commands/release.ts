/** Converts a helm command to a release, and finds the variable that must be decided to know more about it. */

import { fileNameOfPath } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { ChartFile, ValuesLayer } from '../../helm/model/types.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { listKeysOfValues } from '../other-tools/keys.ts'
import type { ChartReference, InstalledRelease, Unknown } from '../plan.ts'
import { blankCommentLines, locateInCommand, splitLogicalLines } from '../unevaluated-text.ts'
import { resolveChartArgument } from './chart.ts'
import { type Flag, parseArguments } from './flags.ts'
import { parseJobFile } from './job-yaml.ts'
import { findEarlierWrite } from './outputs.ts'
import { matchFiles, toAbsolute } from './paths.ts'
import { addProgramPaths, type HelmCall, type Run } from './programs.ts'
import { readSetFlag, SET_FLAGS } from './set-flags.ts'
import { HERE, isKnown, MARKER, type Split, type Symbols } from './symbols.ts'
import { dirname } from './words.ts'

export interface ReadRelease {
  release: InstalledRelease
  call: HelmCall
  /** These tell releases apart, even if they have unknown parts. */
  name: string
  namespace: string
  reusesValues: boolean
  split: Split | undefined
}

const isEncrypted = memoizeByObject((file: ChartFile) => /^sops:|^\0GITCRYPT/m.test(file.text()))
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
  const options = split.options.map(({ suffix, ...option }, arm) => {
    const branch = branches?.[arm] ?? ''
    // What follows an equals sign can be a value of --set.
    const value = branch.includes('=') ? '' : toSuffix(branch)
    return { ...option, suffix: /^(?:then|else|true|\d)$/.test(suffix) && /^[\w.-]+$/.test(value) ? value : suffix }
  })
  return { options }
}

function describeSource(text: string): string {
  if (text === '-') return 'standard input'
  return text.includes('://') ? 'a URL' : fileNameOfPath(text).replace(/[\ue012-\ue014]/g, '.')
}

/** Returns the texts of the files that unevaluated code names. A diff also lists a change to one that is not loaded. */
function readNamedFiles(code: string, folders: readonly string[], run: Run): string[] {
  const words = new Set(blankCommentLines(code).match(/(?<![\w$.-])[\w.][\w./-]*/g))
  const paths = [...words]
    .filter(word => /\w[./]\w/.test(word))
    .flatMap(word => folders.map(folder => toAbsolute(run.symbols.withDefaults(folder), word)))
  run.symbols.budget.spend(paths.length)
  for (const path of paths) addProgramPaths(path, run)
  const files = new Set(paths.flatMap(path => run.paths.findFile(path) ?? []))
  return Array.from(files, file => file.unreadReason ?? file.text())
}

const listWritingLines = memoizeByObject((file: ChartFile) =>
  splitLogicalLines(file.text()).filter(line => /[>|]/.test(line)),
)

/** The code that prints an unknown argument, pipes into "-f -", or writes a values file that the repository lacks. */
function findProducer(text: string, { origin }: HelmCall, symbols: Symbols): string {
  const isProducer = (line: string) =>
    text === '-' ? /(?:-f|--values)[ =]-(?!\S)/.test(line) : line.split('>')[1]?.includes(fileNameOfPath(text))
  const lines = isKnown(fileNameOfPath(text)) ? listWritingLines(origin.file).filter(isProducer) : []
  const commands = symbols.list(text).flatMap(({ key }) => (key.startsWith('(') ? key : []))
  return [...commands, ...lines.map(line => line.replace(/(?:>|\|\s*helm\b).*/s, ''))].join('\n')
}

function readPostRenderer(program: string, flags: readonly Flag[], call: HelmCall, run: Run): Unknown {
  const { symbols, paths } = run
  const words = [program, ...flags.filter(({ name }) => name === 'post-renderer-args').map(({ value }) => value)]
  // The script can also be an argument, as with "--post-renderer bash".
  const absolutePaths = words.map(word => toValuesPath(word, call.folder, symbols))
  for (const path of absolutePaths) addProgramPaths(path, run)
  const files = absolutePaths.flatMap(path => paths.findFile(path) ?? [])
  for (const file of files) run.inputs.add(file)
  const code = files.map(file => file.unreadReason ?? file.text())
  const folders = [call.folder, ...absolutePaths.map(dirname)]
  const texts = [...code, ...readNamedFiles([...words.slice(1), ...code].join('\n'), folders, run)]
  return {
    title: flags.some(({ name }) => name === 'show-only') ? 'a filter of helm template' : 'a post-renderer',
    origin: locateInCommand(call.origin, '--post-renderer'),
    why: 'not-evaluated',
    text: [...words.map(word => symbols.describe(word)), ...texts].join('\n'),
    affectsAllObjects: true,
  }
}

function readValuesFile({ value: text, addedBy }: Flag, call: HelmCall, start: string, run: Run) {
  const { symbols, paths } = run
  const path = paths.resolve(toValuesPath(text, call.folder, symbols), start)
  const split = path !== undefined && addedBy === undefined ? splitByFiles(path, run) : undefined
  const file = path === undefined ? undefined : paths.files.fileAt(path)
  const unknown = toUnknown(text, describeSource(text), call, symbols)
  const isMissing = text !== '-' && symbols.list(text).length === 0
  if (!file)
    return { sources: [withInputs(isMissing ? { ...unknown, why: 'missing' } : unknown, text, call, run)], split }
  const isPlain = !file.unreadReason && !isEncrypted(file)
  if (isPlain && addedBy === undefined) {
    const writes = findEarlierWrite(file, call, start, run)
    const editableFile = writes.length === 0 && /\.ya?ml$/.test(file.path) ? file.path : undefined
    return { sources: [{ file }, ...writes], editableFile, split }
  }
  run.inputs.add(file)
  const keys = isPlain ? listKeysOfValues(parseJobFile(file).root) : undefined
  const cause = isPlain ? {} : { why: 'skipped' as const, message: file.unreadReason ?? 'it is encrypted' }
  return {
    sources: [{ ...unknown, ...cause, text: file.text(), keys: keys?.some(hasPlaceholder) ? undefined : keys }],
    split,
  }
}

function withInputs(unknown: Unknown, argument: string, call: HelmCall, run: Run): Unknown {
  const producer = findProducer(argument, call, run.symbols)
  // The YAML template of a generated file is compared as a values file.
  const code = unknown.why === 'missing' ? producer.replace(/\S+\.ya?ml\b/g, '') : producer
  const texts = readNamedFiles(code, [call.folder, HERE], run)
  return { ...unknown, text: [unknown.text, ...texts].join('\n') }
}

function toUnknown(text: string, fallback: string, { origin }: HelmCall, symbols: Symbols): Unknown {
  const variable = symbols.list(text)[0]?.title
  return {
    title: variable ?? fallback,
    origin: locateInCommand(origin, variable?.replace(/^\$/, '') ?? fallback),
    text: symbols.describe(text),
  }
}

function readValues(flags: readonly Flag[], chart: ChartReference, call: HelmCall, start: string, run: Run) {
  const { symbols, paths } = run
  const { files } = paths
  const ofFiles = flags
    .filter(({ name }) => name === 'values')
    .flatMap(flag =>
      flag.value.split(',').map(value => ({ flag, ...readValuesFile({ ...flag, value }, call, start, run) })),
    )
  const ofSets = SET_FLAGS.flatMap(kind => flags.filter(({ name }) => name === kind)).map(flag => ({
    flag,
    sources: [readSetFlag(flag, call.origin, symbols, ofFiles.length > 0)],
  }))
  const defaults = chart.type === 'local' ? files.fileAt(files.join(chart.folder, 'values.yaml')) : undefined
  const sources: (ValuesLayer | Unknown)[] = [...ofFiles, ...ofSets].flatMap<ValuesLayer | Unknown>(
    each => each.sources,
  )
  if (defaults) sources.push(...findEarlierWrite(defaults, call, start, run))
  for (const { name, value } of flags) {
    if (name === '') sources.push(withInputs(toUnknown(value, 'an argument of helm', call, symbols), value, call, run))
    if (name === 'post-renderer' || name === 'show-only') sources.push(readPostRenderer(value, flags, call, run))
  }
  const decides = (source: ValuesLayer | Unknown) =>
    'keys' in source && source.keys && chart.type === 'local' && files.canDecideAccess?.(chart.folder, source.keys)
  const added = [...ofFiles, ...ofSets].find(
    ({ flag, sources }) => symbols.sole(flag.addedBy ?? '')?.split && sources.some(decides),
  )
  return {
    values: sources.filter((source): source is ValuesLayer => !('title' in source)),
    unknown: sources.filter(source => 'title' in source),
    editableFile: ofFiles.at(-1)?.editableFile,
    split: ofFiles.find(({ split }) => split)?.split ?? (added && splitByFlag(added.flag, symbols)),
  }
}

/** The side of a branch that adds a flag is named after its key or file. The other side keeps the name of the job. */
function splitByFlag({ name, value, addedBy = '' }: Flag, symbols: Symbols): Split | undefined {
  const { split, branches = [] } = symbols.sole(addedBy) ?? {}
  const suffix = (name === 'values' ? toSuffix(value) : value.replace(/[=[].*/s, '')).replace(/[^\w-]+/g, '-')
  const arm = branches.findIndex(branch => branch.includes(value))
  const suffixOf = (at: number) => (at === Math.max(arm, 0) ? suffix : '')
  return split && { options: split.options.map(({ choices }, at) => ({ choices, suffix: suffixOf(at) })) }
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
  const further = flags.filter(flag => flag.name === '').map(({ value }) => value)
  const branches =
    splitByBranches([...files, chartWord, namespace, name, call.folder, ...further], symbols) ??
    (eager?.split && { ...eager.split, isForSet: true })
  const given = {
    chart: symbols.withDefaults(chartWord),
    repository: readFlag('repo'),
    version: readFlag('version') ?? '',
    folder: symbols.withDefaults(call.folder),
  }
  const readings = paths.starts.flatMap(start => {
    const chart = resolveChartArgument({ ...given, start }, run, call.origin.file)
    if (!chart) return []
    const read = readValues(flags, chart, call, start, run)
    return { chart, ...read, score: (isInFiles(chart) ? 1000 : 0) + read.values.length + (read.split ? 1 : 0) }
  })
  const [best] = readings.sort((a, b) => b.score - a.score)
  if (!best) return branches && { split: branches }
  const toName = (text: string): string | undefined => (/^[a-z\d][a-z\d.-]*$/.test(text) ? text : undefined)
  const { chart, values, unknown, editableFile } = best
  const context = readFlag('kube-context') ?? symbols.withDefaults(call.context ?? '')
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
