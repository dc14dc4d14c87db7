/** Skaffold, Tilt, Fleet, Ansible and Drone are not evaluated. If one of them sets values for a local chart, these are unknown. */

import { folderOfPath } from '../base/file-names.ts'
import { groupBy } from '../base/group-by.ts'
import { memoizeByObject } from '../base/memoize.ts'
import type { ChartFile } from '../helm/model/types.ts'
import { parseStream } from '../yaml/parse/stream.ts'
import { hasPlaceholder, PLACEHOLDER } from '../yaml/placeholder.ts'
import type { Installation, InstalledRelease, InstallerFiles, InstallerReader } from './installation.ts'
import { listKeysOfValues } from './other-tools/keys.ts'
import { TILT } from './other-tools/tilt.ts'
import type { UnevaluatedTool, WrittenRelease } from './other-tools/tool.ts'
import { YAML_TOOLS } from './other-tools/yaml-tools.ts'

const TOOLS = [...YAML_TOOLS, TILT]

interface ToolFile {
  file: ChartFile
  tool: UnevaluatedTool
  releases: readonly WrittenRelease[]
}

/** A release whose paths are resolved. Its `keys` include those of its values files. */
interface LocalRelease extends WrittenRelease {
  files: readonly ChartFile[]
}

export const readOtherTools: InstallerReader = files =>
  files.files.flatMap(readToolFile).flatMap(toolFile => toInstallation(toolFile, files) ?? [])

const readToolFile = memoizeByObject((file: ChartFile): ToolFile[] => {
  const tool = TOOLS.find(({ fileName, words }) => fileName.test(file.path) && words.test(file.text()))
  return tool ? [{ file, tool, releases: tool.listReleases(file.text()) }] : []
})

function toInstallation(toolFile: ToolFile, files: InstallerFiles): Installation | undefined {
  const { file, tool } = toolFile
  const bases = tool.bases.map(base => (base === 'root' ? files.root.replace(/\/$/, '') : folderOfPath(file.path)))
  const localReleases = toolFile.releases.flatMap(release => resolveRelease(release, bases, files) ?? [])
  // Profiles and environments repeat a release with other values. Its copies must not conflict in one cluster.
  const groups = [...groupBy(localReleases, ({ chart, name }) => JSON.stringify([chart, name])).values()]
  const releases = groups.flatMap(copies => mergeCopies(copies, toolFile) ?? [])
  if (releases.length === 0) return undefined
  const inputs = new Set(localReleases.flatMap(release => release.files.map(({ path }) => path)))
  return { name: file.path, tool: tool.name, file, inputs: [...inputs], releases, unread: [] }
}

/** Returns undefined unless the chart is a folder among the files. */
function resolveRelease(
  release: WrittenRelease,
  bases: readonly string[],
  files: InstallerFiles,
): LocalRelease | undefined {
  const base = bases.find(folder => files.chartFolders.has(files.join(folder, release.chart)))
  if (base === undefined) return undefined
  const chart = files.join(base, release.chart)
  // Helm reads the chart's default values anyway.
  const paths = release.valuesFiles
    .map(path => files.join(base, path))
    .filter(path => path !== files.join(chart, 'values.yaml'))
  const valuesFiles = paths.map(path => files.fileAt(path))
  const keys = [...release.keys, ...valuesFiles.flatMap(file => (file ? listKeysOfFile(file) : PLACEHOLDER))]
  return { ...release, chart, keys, files: valuesFiles.filter(file => file !== undefined) }
}

const listKeysOfFile = memoizeByObject((file: ChartFile): readonly string[] =>
  file.unreadReason === undefined
    ? parseStream(file.text()).documents.flatMap(({ document }) => listKeysOfValues(document.root))
    : [PLACEHOLDER],
)

/** Returns undefined if no copy sets a value. */
function mergeCopies(copies: readonly LocalRelease[], { file, tool }: ToolFile): InstalledRelease | undefined {
  const first = copies.find(({ keys }) => keys.length > 0)
  if (!first) return undefined
  const keys = [...new Set(copies.flatMap(copy => copy.keys))]
  const texts = new Set(copies.flatMap(copy => [copy.text, ...copy.files.map(valuesFile => valuesFile.text())]))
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
        title: `the values that ${tool.name} sets`,
        text: [...texts].join('\n'),
        keys: keys.some(hasPlaceholder) ? undefined : keys,
      },
    ],
  }
}

const keepLiteral = (text: string | undefined): string | undefined => (text && !hasPlaceholder(text) ? text : undefined)
