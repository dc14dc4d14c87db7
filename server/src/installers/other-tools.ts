/** Tools such as Skaffold and Tilt are not evaluated. If one of them sets values for a local chart, these are unknown. */

import { folderOfPath, toTypedPath } from '../base/file-names.ts'
import { memoizeByObject } from '../base/memoize.ts'
import type { ChartFile } from '../helm/model/types.ts'
import { parseStream } from '../yaml/parse/stream.ts'
import { canBecomeText, hasPlaceholder, PLACEHOLDER } from '../yaml/placeholder.ts'
import { listKeysOfValues } from './other-tools/keys.ts'
import { TILT } from './other-tools/tilt.ts'
import type { UnevaluatedTool, WrittenRelease } from './other-tools/tool.ts'
import { YAML_TOOLS } from './other-tools/yaml-tools.ts'
import type { InstalledRelease, InstallerFiles, InstallerReader, InstallPlan } from './plan.ts'

const TOOLS = [...YAML_TOOLS, TILT]

interface ToolFile {
  file: ChartFile
  tool: UnevaluatedTool
  releases: readonly WrittenRelease[]
}

/** A release whose paths are resolved. Its `keys` include those of its values files. */
interface LocalRelease extends WrittenRelease {
  tool: UnevaluatedTool
  files: readonly ChartFile[]
}

export const readOtherTools: InstallerReader = files =>
  files.files.flatMap(file => {
    const toolFiles = readToolFile(file)
    const localReleases = toolFiles.flatMap(toolFile => listLocalReleases(toolFile, files))
    return toPlan(file, localReleases) ?? []
  })

/** A file can be of two tools, as a Drone pipeline with a plugin and a helm command is. */
const readToolFile = memoizeByObject((file: ChartFile): ToolFile[] => {
  const path = toTypedPath(file)
  return TOOLS.filter(({ fileName, words }) => fileName.test(path) && words.test(file.text())).map(tool => ({
    file,
    tool,
    releases: tool.listReleases(file.text()),
  }))
})

function toPlan(file: ChartFile, localReleases: readonly LocalRelease[]): InstallPlan | undefined {
  const [first] = localReleases
  if (!first) return undefined
  // Profiles and environments repeat a release with other values. Its copies must not conflict in one cluster.
  const groups = [...Map.groupBy(localReleases, ({ chart, name }) => JSON.stringify([chart, name])).values()]
  const releases = groups.flatMap(copies => mergeCopies(copies, file) ?? [])
  if (releases.length === 0) return undefined
  const inputs = new Set(localReleases.flatMap(release => release.files.map(({ path }) => path)))
  return { name: file.path, tool: first.tool.name, file, inputs: [...inputs], releases, unread: [] }
}

/** Only keeps the releases whose chart is a folder among the files. */
function listLocalReleases({ file, tool, releases }: ToolFile, files: InstallerFiles): LocalRelease[] {
  const bases = tool.bases.map(base => (base === 'root' ? files.root.replace(/\/$/, '') : folderOfPath(file.path)))
  return releases.flatMap(release => {
    const base = bases.find(folder => files.chartFolders.has(files.join(folder, release.chart)))
    if (base !== undefined)
      return resolveRelease({ ...release, chart: files.join(base, release.chart) }, base, tool, files)
    // A path that starts with a variable, such as {{ root }}/charts/web.
    const charts = /^\ue000\/[^\ue000]+$/.test(release.chart) ? [...files.chartFolders] : []
    return charts
      .filter(folder => canBecomeText(release.chart, `/${folder}`))
      .map(chart => resolveRelease({ ...release, chart }, undefined, tool, files))
  })
}

/** Without `base`, the folder of the relative paths is unknown. */
function resolveRelease(
  release: WrittenRelease,
  base: string | undefined,
  tool: UnevaluatedTool,
  files: InstallerFiles,
): LocalRelease {
  const { chart } = release
  // Helm reads the chart's default values anyway.
  const paths = release.valuesFiles
    .map(path => (base === undefined ? PLACEHOLDER : files.join(base, path)))
    .filter(path => path !== files.join(chart, 'values.yaml'))
  const valuesFiles = paths.map(path => files.fileAt(path))
  const keys = [...release.keys, ...valuesFiles.flatMap(file => (file ? listKeysOfFile(file) : PLACEHOLDER))]
  return { ...release, tool, keys, files: valuesFiles.filter(file => file !== undefined) }
}

const listKeysOfFile = memoizeByObject((file: ChartFile): readonly string[] =>
  file.unreadReason === undefined
    ? parseStream(file.text()).documents.flatMap(({ document }) => listKeysOfValues(document.root))
    : [PLACEHOLDER],
)

/** Returns undefined if no copy sets a value. */
function mergeCopies(copies: readonly LocalRelease[], file: ChartFile): InstalledRelease | undefined {
  const first = copies.find(({ keys }) => keys.length > 0)
  if (!first) return undefined
  const keys = [...new Set(copies.flatMap(copy => copy.keys))]
  const { tool } = first
  const texts = new Set([
    ...copies.map(({ text }) => text),
    ...copies.flatMap(copy => copy.files.map(valuesFile => valuesFile.text())),
  ])
  return {
    origin: { file, ...first.span },
    chart: { type: 'local', folder: first.chart },
    name: keepLiteral(first.name),
    namespace: copies.every(({ namespace }) => namespace === first.namespace)
      ? keepLiteral(first.namespace)
      : undefined,
    values: [],
    unknown: [
      {
        title: `the ${tool.name} configuration`,
        why: 'not-evaluated',
        text: [...texts].join('\n'),
        keys: keys.some(hasPlaceholder) ? undefined : keys,
      },
    ],
  }
}

const keepLiteral = (text: string | undefined): string | undefined => (text && !hasPlaceholder(text) ? text : undefined)
