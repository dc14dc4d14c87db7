/** What Helm installs for a release of a chart. */

import { flatMapTask, runSync, type Task } from '../../base/task.ts'
import { listAnd } from '../../base/wording.ts'
import type { Gap } from '../../cluster/gap.ts'
import { type Chart, renderChart } from '../../helm/chart.ts'
import { OVER_BUDGET } from '../../helm/repository-budget.ts'
import type { ChartFile, Origin, Release, RenderingGap } from '../../helm/types.ts'
import { isBuiltInGroup } from '../../kubernetes/resources.ts'
import { inDefaultNamespace } from '../../objects/applied-to.ts'
import type { KubernetesObject, Rendered } from '../../objects/object.ts'
import { lineAt, lineStartsOf } from '../../yaml/lines.ts'
import { pathOf } from '../kustomize/kustomization.ts'
import { type Build, gapsOfUnread, toResource } from '../kustomize/resource.ts'
import { chartFoldersAround, prefixOf } from './find-charts.ts'
import { type FileAt, renderedObjects } from './rendered-objects.ts'

export interface Installation extends Build {
  /** About the dependencies that are missing, or taken from elsewhere in the files, and about APIs of add-ons. */
  assumptions: readonly string[]
  /** The templates that print nothing. */
  silent: readonly ChartFile[]
}

export interface InstalledChart {
  chart: Chart
  release: Release
}

const installedCharts = new WeakMap<Rendered, InstalledChart>()

/** What has printed an object, also after patches or an entry point have changed it. */
export const installedChartOf = ({ rendered }: KubernetesObject): InstalledChart | undefined =>
  rendered && installedCharts.get(rendered)

/** Objects without a namespace get that of the release. */
export function* install(chart: Chart, release: Release, fileAt: FileAt): Task<Installation> {
  const { outputs, borrowed, silent, asked, ...rendering } = yield* renderChart(chart, release)
  const gaps = [...rendering.gaps]
  const parsed = yield* flatMapTask(outputs, output => [renderedObjects(output, fileAt, chart.budget)])
  const objects = parsed.flatMap(some => some ?? [])
  const unparsed = outputs.find((_, i) => !parsed[i])
  if (unparsed) gaps.push({ origin: unparsed.origin, reason: OVER_BUDGET.output, cause: 'unsupported' })
  const installed = { chart, release }
  for (const { rendered } of objects) if (rendered) installedCharts.set(rendered, installed)
  // kubectl cannot read such an object, and what error recovery makes of it is a guess.
  const broken = objects.flatMap(({ uri, document, rendered, kind }): Gap[] => {
    const [problem] = document.problems
    const written = problem && rendered?.sourceOf(problem)
    if (!written) return []
    const line = written.object.toRange(written.span).start.line + 1
    const place = `${inChart(fileAt(written.object.uri)?.path ?? written.object.uri, chart)}:${line}`
    return [
      {
        reason: `${place} of chart ${chart.name}, which prints invalid YAML (${problem.message})`,
        kinds: [kind ?? ''],
        isError: true,
        template: fileAt(pathOf(uri))?.text(),
      },
    ]
  })
  const lacking = [...new Set(gaps.flatMap(({ dependency }) => dependency ?? []))]
  const addOns = asked.flatMap(({ file, apis }) => (POLICY_KIND.test(file.text()) ? apis.filter(isOfAddOn) : []))
  return {
    resources: objects
      .filter(({ document }) => document.problems.length === 0)
      .map(object => toResource(inDefaultNamespace(object, release.namespace))),
    gaps: [...gaps.map(gap => toGap(gap, chart, release)), ...broken, ...unreadIn(chart, release)],
    assumptions: [
      ...new Set(borrowed.map(({ name }) => `chart ${name} from these files`)),
      ...new Set(addOns.map(api => `no API ${api}`)),
      ...(lacking.length > 0 ? [`no effect of the missing ${listAnd(lacking)} on other workloads`] : []),
    ],
    silent,
  }
}

/** What the same chart prints for a release of another name. */
export const outputFor = ({ chart, release }: InstalledChart, name: string): string =>
  runSync(renderChart(chart, { ...release, name }))
    .outputs.map(({ text }) => text)
    .join('\n')

/** A template, CRD or file of values that was skipped. Other files are rarely read, such as a link to a license. */
function unreadIn(chart: Chart, { values, defaults = [] }: Release): Gap[] {
  const own = chart.files.filter(
    ({ path, unreadReason }) => unreadReason && [path, `${path}/`].flatMap(chartFoldersAround).length > 0,
  )
  return [...own, ...defaults, ...values.flatMap(layer => ('file' in layer ? layer.file : []))].flatMap(gapsOfUnread)
}

const POLICY_KIND = /^kind:.*(?:NetworkPolicy|Role|CSIDriver)/m

const isOfAddOn = (api: string): boolean => /^[^/]*\./.test(api) && !isBuiltInGroup(api.replace(/\/.*/, ''))

const inChart = (path: string, { folder }: Chart): string =>
  path.startsWith(prefixOf(folder)) ? path.slice(prefixOf(folder).length) : path

const placeOf = ({ file, start }: Origin, chart: Chart): string =>
  `${inChart(file.path, chart)}:${lineAt(lineStartsOf(file.text()), start) + 1}`

function toGap({ origin, reason, template, dependency }: RenderingGap, chart: Chart, { namespace }: Release): Gap {
  const place = placeOf(origin, chart)
  if (dependency !== undefined)
    return {
      reason: `the dependency ${dependency} of chart ${chart.name} (${place}: ${reason})`,
      namespace,
      dependency,
    }
  const failed = template === undefined ? `chart ${chart.name}, which` : `a template of chart ${chart.name} that`
  const kinds = template === undefined ? undefined : kindsIn(template)
  return { reason: `${failed} cannot be rendered (${place}: ${reason})`, kinds, template, isError: true }
}

/** The kinds that a template can print; undefined if one is computed, or a document may come from elsewhere. */
export function kindsIn(template: string): string[] | undefined {
  const kinds = Array.from(template.matchAll(/^kind: *["']?(\w*)/gm), ([, kind = '']) => kind)
  const documents = template
    .split(/^---/m)
    .filter(part => /^[^{#\s]|^ *\{\{-? *(?:include|template|tpl|toYaml)\b/m.test(part))
  const isKnown = !kinds.includes('') && !kinds.includes('List') && documents.every(part => /^kind:/m.test(part))
  return isKnown && kinds.length > 0 ? kinds : undefined
}
