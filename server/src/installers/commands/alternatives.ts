/** Evaluates a job once for each way in which it can install its releases. */

import { chartNameOfArchive } from '../../base/archive-names.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoizeByJson } from '../../base/memoize.ts'
import type { ChartFile, ValuesLayer } from '../../helm/model/types.ts'
import { nodeToValue } from '../../yaml/value.ts'
import { splitByContext } from '../contexts.ts'
import type { InstalledRelease, InstallPlan, Unknown } from '../plan.ts'
import { findMentionedCharts, toUnreadRelease } from '../unread-releases.ts'
import { assignContexts, isOnlyForTestCluster } from './clusters.ts'
import { omitOptionalArguments } from './optional-arguments.ts'
import { addAppliedOutputs } from './outputs.ts'
import { BY_HAND } from './passed-variables.ts'
import type { Paths } from './paths.ts'
import { createRun, type Job, MAY_BE_TEXT, type Run } from './programs.ts'
import { type ReadRelease, readHelmCall, toSuffix } from './release.ts'
import { readSetKeys } from './set-flags.ts'
import { Budget, type Choices, type Split, Symbols } from './symbols.ts'

interface Variant {
  /** `safeText` is set if `text` is from a value of --set. */
  labels: readonly { text: string; safeText?: string | undefined; isKept: boolean; isForFlag?: boolean }[]
  releases: InstalledRelease[]
  run: Run
}

function describeLayer(layer: ValuesLayer): unknown {
  if ('file' in layer) return layer.file.path
  return 'root' in layer ? nodeToValue(layer.root) : layer
}

const describeRelease = ({ chart, name, namespace, values, unknown }: InstalledRelease): string =>
  JSON.stringify([chart, name, namespace, values.map(describeLayer), unknown.map(({ origin: _, ...source }) => source)])

function identifyChart({ release: { chart } }: ReadRelease): string {
  if (chart.type === 'unknown') return ''
  if (chart.type === 'archive') return chartNameOfArchive(chart.pattern)
  return chart.type === 'remote' ? chart.name : chart.folder
}

/** The first branch that has only one of two commands. */
function findFork(a: ReadRelease, b: ReadRelease): Split | undefined {
  const [first, second] = [a.call.guards, b.call.guards]
  const guard = first.find(({ fork, arm }, at) => fork.key !== second[at]?.fork.key || arm !== second[at]?.arm)
  return (guard ?? second[first.length])?.fork
}

function findSplit(reads: readonly ReadRelease[]): Split | undefined {
  const installs = reads.filter(read => !read.reusesValues)
  for (const [first, ...others] of Map.groupBy(installs, read => `${read.name} ${identifyChart(read)}`).values())
    for (const later of others) {
      const fork = first && describeRelease(first.release) !== describeRelease(later.release) && findFork(first, later)
      if (fork) return fork
    }
  return reads.flatMap(({ call }) => call.guards).find(({ fork }) => fork.isEager)?.fork
}

/** For the values of a command that may not run. */
const toUnknowns = ({ values, origin }: InstalledRelease, title: string): Unknown[] =>
  values.map(layer => ({
    title,
    origin,
    text: JSON.stringify(describeLayer(layer)),
    keys: 'set' in layer ? readSetKeys(layer.set) : undefined,
  }))

const mayBeText = ({ call }: ReadRelease): boolean => call.condition === MAY_BE_TEXT

/** A request about an optional release presupposes that it is installed, but not with the values of a mere hint. */
function doubtTexts(reads: readonly ReadRelease[]): ReadRelease[] {
  return reads.flatMap(read => {
    if (!mayBeText(read)) return read
    if (reads.some(each => !mayBeText(each) && each.name === read.name)) return []
    const unknown = [...read.release.unknown, ...toUnknowns(read.release, 'a helm command that may only be text')]
    return { ...read, release: { ...read.release, values: [], unknown, editableFile: undefined } }
  })
}

/** Applies a command with --reuse-values to the release that an earlier command installs. */
function adjust(base: ReadRelease, next: ReadRelease): ReadRelease {
  const { values, unknown } = next.release
  const isCertain = next.call.guards.every(
    ({ fork, arm }, at) => fork.key === base.call.guards[at]?.fork.key && arm === base.call.guards[at]?.arm,
  )
  const release = {
    ...base.release,
    values: [...base.release.values, ...(isCertain ? values : [])],
    unknown: [
      ...base.release.unknown,
      ...unknown,
      ...(isCertain ? [] : toUnknowns(next.release, 'a conditional helm upgrade')),
    ],
  }
  return { ...base, release }
}

/** Returns the different ways in which consecutive commands install each release, as for several clusters without a named context. */
function listWays(reads: readonly ReadRelease[]): InstalledRelease[][] {
  const ofAll = listSharedBranches(reads).filter(branch => branch !== MAY_BE_TEXT)
  return [
    ...Map.groupBy(
      reads,
      read => `${read.release.context} ${read.name} ${read.namespace} ${read.name ? '' : identifyChart(read)}`,
    ).values(),
  ].map(group => {
    const ways: ReadRelease[] = []
    for (const read of group) {
      const base = read.reusesValues ? ways.pop() : undefined
      const previous = { title: 'the flag --reuse-values', origin: read.call.origin, text: '--reuse-values' }
      const unknown = [...read.release.unknown, ...(read.reusesValues ? [previous] : [])]
      ways.push(base ? adjust(base, read) : { ...read, release: { ...read.release, unknown } })
    }
    const conditions = listSharedBranches(group).filter(branch => !ofAll.includes(branch))
    const releases = distinctBy(ways, way => describeRelease(way.release)).map(({ release }) => release)
    return conditions.length > 0 ? releases.map(release => ({ ...release, conditions })) : releases
  })
}

/** A command that only waits for another one to succeed is not optional. */
function listSharedBranches(reads: readonly ReadRelease[]): string[] {
  const [first = [], ...others] = reads.map(({ call }) =>
    call.guards.flatMap(({ fork, arm }) => (fork.isExpected ? [] : `${fork.key} ${arm}`)).concat(call.condition || []),
  )
  return first.filter(branch => others.every(each => each.includes(branch)))
}

function listVariants(reads: readonly ReadRelease[], labels: Variant['labels'], run: Run, room: number): Variant[] {
  const ways = listWays(reads)
  const count = ways.reduce((most, { length }) => Math.max(most, length), 0)
  if (count > room) {
    const unknown: Unknown[] = [
      {
        title: 'a further helm command',
        why: 'over-limit',
        message: 'the release is installed in too many ways',
        text: ways.flat().map(describeRelease).join(),
      },
    ]
    const releases = ways.flatMap(([first, second]) =>
      first ? [second ? { ...first, unknown: [...first.unknown, ...unknown] } : first] : [],
    )
    return [{ labels, releases, run }]
  }
  return Array.from({ length: count }, (_, at) => {
    const file = ways.find(({ length }) => length === count)?.[at]?.editableFile
    const added = count > 1 ? [{ text: file ? toSuffix(file) : `${at + 1}`, isKept: false }] : []
    return { labels: [...labels, ...added], releases: ways.flatMap(way => way[at] ?? way.at(-1) ?? []), run }
  })
}

/** "web-dev" in the namespace dev is the release web of one environment. */
function identifyInEnvironment(read: ReadRelease): string {
  const words = read.name.split('-').filter(word => !read.namespace.split('-').includes(word))
  return `${identifyChart(read)} ${words.join('-') || read.name}`
}

/** In another language, it is not known which commands run together. The namespaces of one release are then taken for clusters. */
function splitByEnvironment(
  reads: readonly ReadRelease[],
): { part: readonly ReadRelease[]; added: Variant['labels'] }[] {
  const placed = reads.filter(({ call, release }) => call.condition !== undefined && release.namespace)
  const groups = [...Map.groupBy(placed, identifyInEnvironment).values()].filter(group =>
    group.some(({ namespace }) => namespace !== group[0]?.namespace),
  )
  const namespaces = new Set(groups.flat().map(({ namespace }) => namespace))
  if (namespaces.size === 0 || namespaces.size > INPUT_LIMITS.installers.variants) return [{ part: reads, added: [] }]
  return Array.from(namespaces, text => {
    const twins = groups.filter(group => group.some(({ namespace }) => namespace === text)).flat()
    const part = reads.filter(read => read.namespace === text || !twins.includes(read))
    return { part, added: [{ text, isKept: false }] }
  })
}

const describeFiles = ({ releases }: Variant): string =>
  JSON.stringify(releases.map(({ chart, name, namespace, editableFile }) => [chart, name, namespace, editableFile]))

const isByHand = ({ labels }: Variant): boolean => labels[0]?.text === BY_HAND

/** A run by hand that needs an argument to pick the file of a caller says nothing new. */
const repeatsCaller = (variant: Variant, variants: readonly Variant[]): boolean =>
  isByHand(variant) &&
  variant.labels.length > 1 &&
  variants.some(
    called => called.labels.length < variant.labels.length && describeFiles(called) === describeFiles(variant),
  )

/** No one may ever run a script by hand. So a release is optional where none of its callers installs it. */
function doubtRunByHand(variant: Variant, variants: readonly Variant[]): Variant {
  const called = variants.filter(each => !isByHand(each)).flatMap(({ releases }) => releases)
  if (!isByHand(variant) || called.length === 0) return variant
  const releases = variant.releases.map(release =>
    !release.namespace || called.some(({ namespace = release.namespace }) => namespace === release.namespace)
      ? release
      : { ...release, conditions: [...(release.conditions ?? []), BY_HAND] },
  )
  return { ...variant, releases }
}

function explore(job: Job, file: ChartFile, paths: Paths, symbolsFor: (choices: Choices) => Symbols): Variant[] {
  const variants: Variant[] = []
  let room = INPUT_LIMITS.installers.variants - 1
  const visit = (choices: Choices, labels: Variant['labels']): void => {
    const symbols = symbolsFor(choices)
    const run = createRun(symbols, paths)
    job.evaluate(run)
    addAppliedOutputs(file, run)
    assignContexts(run)
    run.createsCluster &&= isOnlyForTestCluster(run)
    const results = run.calls.flatMap(call => readHelmCall(omitOptionalArguments(call, file, run), run) ?? [])
    const reads = doubtTexts(results.filter(result => 'release' in result))
    const split = results.find(result => result.split)?.split ?? findSplit(reads)
    if (split && Math.max(split.options.length - 1, 1) <= room) {
      room -= Math.max(split.options.length - 1, 1)
      for (const option of split.options)
        symbols.budget.nest(() =>
          visit({ ...choices, ...option.choices }, [
            ...labels,
            {
              text: option.suffix,
              safeText: split.isForSet || option.mayAddFlags ? option.safeSuffix : undefined,
              isKept: split.isEager === true,
              isForFlag: split.options.some(({ suffix }) => suffix === ''),
            },
          ]),
        )
      return
    }
    const leaves = splitByEnvironment(reads).flatMap(({ part, added }) =>
      listVariants(part, [...labels, ...added], run, Math.max(room + 1, 1)),
    )
    if (leaves.length === 0 && run.unread.length > 0) leaves.push({ labels, releases: [], run })
    room -= Math.max(leaves.length - 1, 0)
    variants.push(...leaves)
  }
  visit({}, [])
  return [
    ...Map.groupBy(
      variants.filter(variant => !repeatsCaller(variant, variants)),
      ({ releases, run }) => `${run.createsCluster} ${run.unread.length} ${releases.map(describeRelease)}`,
    ).values(),
  ].flatMap(([first]) => (first ? doubtRunByHand(first, variants) : []))
}

/** A diff pairs the texts of two versions by their titles. */
const joinByTitle = (parts: readonly Unknown[]): Unknown[] =>
  [...Map.groupBy(parts, ({ title }) => title)].map(([title, same]) => ({
    ...same[0],
    title,
    text: [...new Set(same.map(({ text }) => text))].join('\n'),
  }))

/** Whether answers print a word anyway, because a release has it in a name or a path. */
function isShownByReleases(word: string, releases: readonly InstalledRelease[]): boolean {
  const texts = releases.flatMap(({ chart, name, namespace, context, values }) => [
    ...[name, namespace, context],
    ...(chart.type === 'remote' ? [chart.name, chart.version] : []),
    ...(chart.type === 'local' ? [chart.folder] : []),
    ...values.map(layer => ('file' in layer ? layer.file.path : undefined)),
  ])
  return texts.some(text => text?.includes(word))
}

function toPlans(job: Job, variants: readonly Variant[], file: ChartFile): InstallPlan[] {
  const fileCounts = Map.groupBy(
    variants.flatMap(({ releases }) => releases),
    release => release.editableFile,
  )
  return variants.map(({ labels, releases, run }) => {
    const texts = labels
      .filter(({ text, isKept }) => text !== '' && (isKept || variants.length > 1))
      .map(({ text, safeText }) => (safeText === undefined || isShownByReleases(text, releases) ? text : safeText))
    const named = [...new Set(texts.filter(text => !/^(?:then|else|true)$/.test(text)))]
    const ownFile = releases.find(
      ({ editableFile }) => editableFile && fileCounts.get(editableFile)?.length === 1,
    )?.editableFile
    const suffix = named.join('-') || (texts.length > 0 && ownFile ? toSuffix(ownFile) : texts.at(-1))
    return {
      name: suffix === undefined ? job.name : `${job.name}@${suffix}`,
      alternatives: suffix === undefined ? undefined : job.name,
      isForFlags: suffix !== undefined && labels.every(({ isForFlag }) => isForFlag),
      tool: 'helm',
      file,
      inputs: [...Array.from(run.inputs, ({ path }) => path), ...run.programPaths],
      releases,
      unread: joinByTitle(run.unread),
      assumptions: [...run.assumptions],
      calls: joinByTitle(run.passed),
      createsCluster: run.createsCluster,
    }
  })
}

function addUnreadReleases(plan: InstallPlan, text: string, paths: Paths): InstallPlan {
  const { file, releases, unread } = plan
  if (releases.length > 0 || unread.length === 0) return plan
  const folders = findMentionedCharts(text, paths.files.chartFolders)
  return { ...plan, releases: folders.map(folder => toUnreadRelease(folder, file, unread)) }
}

export function readJobs(
  jobs: readonly Job[],
  file: ChartFile,
  parts: readonly ChartFile[],
  paths: Paths,
): InstallPlan[] {
  const text = parts.map(part => part.text()).join('\n')
  const budget = new Budget(text.length)
  const symbolsFor = memoizeByJson((choices: Choices) => new Symbols(choices, budget))
  const plans = jobs.flatMap((job): InstallPlan[] => {
    try {
      return toPlans(job, explore(job, file, paths, symbolsFor), file)
    } catch (error) {
      // The budget throws this error, and so does a stack overflow in the parser.
      if (!(error instanceof RangeError)) throw error
      const unread: Unknown[] = [
        { title: file.path, why: 'over-limit', message: 'its commands are too complex to evaluate', text },
      ]
      const inputs = parts.filter(part => part !== file).map(({ path }) => path)
      return [{ name: job.name, tool: 'helm', file, inputs, releases: [], unread }]
    }
  })
  return plans.map(plan => addUnreadReleases(plan, text, paths)).flatMap(splitByContext)
}
