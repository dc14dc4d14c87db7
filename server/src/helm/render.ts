import { DISPLAY_LIMITS } from '../base/limits.ts'
import { once } from '../base/memoize.ts'
import type { Task } from '../base/task.ts'
import { truncate } from '../base/wording.ts'
import { PLACEHOLDER } from '../yaml/placeholder.ts'
import type { Span } from '../yaml/tree.ts'
import { canPrintContent } from './can-print.ts'
import { attemptWithBudget, createRenderBudget, RenderError, toRenderError } from './failure.ts'
import type { LoadedChart } from './load.ts'
import { sourceOfFileInChart } from './objects.ts'
import {
  collectDefinitions,
  type Definitions,
  hasRenderedContent,
  mayDefine,
  type Plan,
  type PlannedTemplate,
  parseTemplateFile,
  planRendering,
  runTemplate,
} from './plan.ts'
import { attemptWithinRepository, OVER_BUDGET, type RepositoryBudget } from './repository-budget.ts'
import { isBlankTemplate } from './template/parse.ts'
import { collectSourceFiles, createTraced, replaceInTraced, replaceTracedSpans, type Traced } from './trace.ts'
import type { ChartFile, Origin, Output, Release, Rendering, RenderingGap } from './types.ts'

const originOf = (chart: LoadedChart, file: ChartFile): Origin =>
  chart.isArchived ? chart.origin : { file, start: 0, end: 0 }

/**
 * Helm splits an output at each line that starts with "---", even at "---kind: Role". It trims each document, except for the
 * end of the last one, and adds a line break (SplitManifests).
 */
function separateDocuments(printed: Traced): Traced {
  const separated = replaceTracedSpans(printed, separatorsIn(printed.text), '\n---\n')
  const trimmed = replaceInTraced(separated, /^\s+/g, '')
  const end = trimmed.text.length
  return replaceTracedSpans(trimmed, [{ start: end, end }], '\n')
}

/**
 * Finds the "---" separators with their surrounding white space. The regex starts at the dashes for speed, because much
 * of a large output is white space.
 */
function separatorsIn(text: string): Span[] {
  const separators: Span[] = []
  for (const { 0: match, index } of text.matchAll(/---\s*/g)) {
    if (index > 0 && text[index - 1] !== '\n') continue
    const start = text.slice(0, index).trimEnd().length
    // If the previous separator consumed the line break, these dashes are content of the next document.
    if (start >= (separators.at(-1)?.end ?? 0)) separators.push({ start, end: index + match.length })
  }
  return separators
}

function outputOf(printed: Traced, origin: Origin): Output {
  const result = replaceInTraced(printed, /\ue000{2,}/g, PLACEHOLDER)
  const files = once(() => collectSourceFiles(result).add(origin.file))
  return {
    origin,
    text: result.text,
    originOf(span) {
      // A template loop can chain so many derived strings that `locate` overflows the stack.
      const locatedOrigin = attemptWithBudget(createRenderBudget(), () => result.locate(span))
      return locatedOrigin instanceof RenderError ? origin : (locatedOrigin ?? origin)
    },
    get files() {
      return files()
    },
  }
}

const SECRET = /kind["']?: ?["']?Secret\b/

/**
 * Converts a render error to a gap. The message is shortened and redacted, because `fail` can print whole pages or
 * quote a Secret.
 */
function gapOf({ message, kind, origin }: RenderError, fallback: Origin): RenderingGap {
  const line = (SECRET.test(message) ? 'its message contains a Secret' : message)
    .trim()
    .replace(/\s+/g, ' ')
    .replace(/\ue000+/g, '…')
  return { origin: origin ?? fallback, reason: truncate(line, DISPLAY_LIMITS.hintLength), cause: kind }
}

/** Lists the gaps from chart loading: invalid chart files, and missing dependencies that are not disabled. */
function gapsOfCharts({ instances }: Plan): RenderingGap[] {
  return instances.flatMap(({ chart, dependencies }) => {
    const isListed = (key: string, list: LoadedChart['dependencies']) => list.some(dependency => dependency.key === key)
    const missing = [...chart.missing].filter(
      ([key]) => isListed(key, dependencies) || !isListed(key, chart.dependencies),
    )
    const gaps = missing.map(([dependency, gap]): RenderingGap => ({ ...gap, cause: 'dependency', dependency }))
    return chart.error
      ? [{ ...gapOf(chart.error, chart.origin), ...(chart.isArchived && { origin: chart.origin }) }, ...gaps]
      : gaps
  })
}

/**
 * Runs a template and classifies its failure. A missing dependency is blamed if the template includes an undefined
 * name, or reads that dependency's values, which lack their defaults.
 */
function runOrExplain(template: PlannedTemplate, definitions: Definitions, missing: ReadonlySet<unknown>): Traced {
  let usesMissing = false
  const onRead = (_: unknown, key: string) => {
    usesMissing ||= missing.has(key)
  }
  try {
    return runTemplate(template, definitions, missing.size > 0 ? onRead : undefined)
  } catch (thrown) {
    const { message, kind, origin } = toRenderError(thrown)
    if (kind === 'unsupported') throw new RenderError(message, kind, origin)
    const isCaused = usesMissing || (kind === 'dependency' && missing.size > 0)
    throw new RenderError(message, isCaused ? 'dependency' : 'failure', origin)
  }
}

function crdsOf({ instances }: Plan, { skips }: Release): Output[] {
  return [...new Set(instances.map(({ chart }) => chart))].flatMap(chart =>
    [...chart.files]
      .filter(([path, file]) => /^crds\/.*\.(?:ya?ml|json)$/is.test(path) && !skips?.(file))
      .map(([, file]) => outputOf(createTraced(file.text(), sourceOfFileInChart(chart, file)), originOf(chart, file))),
  )
}

/**
 * Returns the requested version range of a downloaded chart; undefined if it was pinned to a version or digest, or not
 * downloaded.
 */
function rangeOf({ folder, files, version }: LoadedChart): string | undefined {
  const download = files.get('Chart.yaml')?.download
  if (download?.folder !== folder || download.source.type !== 'chart') return undefined
  const asked = download.source.version
  const withoutPrefix = (text: string) => text.replace(/^=?v?/, '').replace('_', '+')
  return asked.startsWith('sha256:') || withoutPrefix(asked) === withoutPrefix(version) ? undefined : asked
}

function rangesIn({ instances }: Plan): Rendering['ranges'] {
  return [...new Set(instances.map(({ chart }) => chart))].flatMap(chart => {
    const range = rangeOf(chart)
    return range === undefined ? [] : { name: chart.name, range, version: chart.version }
  })
}

/**
 * Renders a release like `helm template`, and yields after each template. Unlike in Helm, a failing template only
 * becomes a gap, and the other templates are still rendered.
 */
export function* renderLoadedChart(
  chart: LoadedChart,
  release: Release,
  repository: RepositoryBudget,
): Task<Rendering> {
  const budget = createRenderBudget()
  const failed = (error: RenderError): Rendering => ({
    outputs: [],
    gaps: [gapOf(error, chart.origin)],
    borrowed: [],
    ranges: [],
    silent: [],
    asked: [],
  })
  const plan = chart.error ?? attemptWithinRepository(repository, budget, () => planRendering(chart, release))
  if (plan instanceof RenderError) return failed(plan)
  for (const { file } of plan.templates) {
    if (release.skips?.(file) && !mayDefine(file)) continue
    attemptWithinRepository(repository, budget, () => parseTemplateFile(file))
    yield
  }
  const definitions = attemptWithinRepository(repository, budget, () => collectDefinitions(plan))
  if (definitions instanceof RenderError) return failed(definitions)
  const gaps = gapsOfCharts(plan)
  const missing = new Set(gaps.flatMap(({ dependency }) => dependency ?? []))
  const outputs: Output[] = []
  const isSilent = new Map<ChartFile, boolean>()
  const asked: Rendering['asked'][number][] = []
  for (const template of plan.templates) {
    const { chart, file, name, isPartial } = template
    if (release.skips?.(file)) continue
    const printed = attemptWithinRepository(repository, budget, () => runOrExplain(template, definitions, missing))
    if (plan.asked.length > 0) asked.push({ file, apis: plan.asked.splice(0) })
    if (printed instanceof RenderError) {
      isSilent.set(file, false)
      const isAlone = !isPartial && budget.steps >= 0
      const { body, error } = parseTemplateFile(file)
      const printsNothing = name.endsWith('NOTES.txt') || (!error && !canPrintContent(body, definitions))
      gaps.push({ ...gapOf(printed, originOf(chart, file)), ...(isAlone && { template: file.text(), printsNothing }) })
      if (budget.steps < 0) break
    } else if (!isPartial && !name.endsWith('NOTES.txt') && !isBlankTemplate(parseTemplateFile(file).body)) {
      // Charges only for storing the text. The caller that parses it is charged for its nodes.
      if (!repository.charge('output', printed.text.length / 64)) {
        gaps.push({ origin: originOf(chart, file), reason: OVER_BUDGET.output, cause: 'unsupported' })
        break
      }
      const prints = hasRenderedContent(printed.text)
      isSilent.set(file, !prints && isSilent.get(file) !== false)
      if (prints) outputs.push(outputOf(separateDocuments(printed), originOf(chart, file)))
    }
    yield
  }
  const borrowed = new Map(
    plan.instances.flatMap(({ chart: { isBorrowed, isArchived, name, folder } }) =>
      isBorrowed && !isArchived ? [[folder, { name, folder }]] : [],
    ),
  )
  const silent = [...isSilent].flatMap(([file, is]) => (is ? file : [])).reverse()
  return {
    outputs: [...crdsOf(plan, release), ...outputs.reverse()],
    gaps,
    borrowed: [...borrowed.values()],
    ranges: rangesIn(plan),
    silent,
    asked,
  }
}
