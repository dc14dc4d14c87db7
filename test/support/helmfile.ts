/** Repositories with helmfiles in memory. */

import assert from 'node:assert/strict'
import { runSync } from '../../server/src/base/task.ts'
import { createRepositoryBudget } from '../../server/src/helm/model/repository-budget.ts'
import type { ChartFile } from '../../server/src/helm/model/types.ts'
import { loadHelmChart, renderChart } from '../../server/src/helm/render/chart.ts'
import { readHelmfiles } from '../../server/src/installers/helmfile/read-helmfiles.ts'
import type { InstalledRelease, InstallerFiles, InstallPlan } from '../../server/src/installers/plan.ts'
import { joinPath } from '../../server/src/workspace/files/paths.ts'
import { chartYaml, objectsIn } from './helm/charts.ts'
import type { HelmfileCase } from './helmfile-cases.ts'

/** The chart "shop" prints what it gets. */
export const ECHO_CHART = {
  'shop/Chart.yaml': chartYaml('shop'),
  'shop/templates/echo.yaml':
    'name: {{ .Release.Name }}\nnamespace: {{ .Release.Namespace }}\nvalues: {{ toJson .Values }}\n',
}

export const toFiles = (texts: Record<string, string>): ChartFile[] =>
  Object.entries(texts).map(([path, text]) => ({ path, text: () => text }))

export function toInstallerFiles(files: readonly ChartFile[]): InstallerFiles {
  const byPath = new Map(files.map(file => [file.path, file]))
  const charts = files.filter(({ path }) => /(?:^|\/)Chart\.yaml$/.test(path))
  const chartFolders = new Set(charts.map(({ path }) => joinPath(path, '..')))
  return { files, fileAt: path => byPath.get(path), chartFolders, root: '', join: joinPath }
}

/** The output of the chart "shop" for a release. */
export function renderEcho({ name = 'unknown', namespace = 'default', values }: InstalledRelease): string[] {
  const files = toFiles(ECHO_CHART)
  const chart = loadHelmChart('shop', {
    at: path => files.find(file => file.path === path),
    below: () => files,
    budget: createRepositoryBudget(),
    charts: () => [],
  })
  const rendering = chart && runSync(renderChart(chart, { name, namespace, values, kubernetesVersion: '1.34' }))
  return rendering?.outputs.map(({ text }) => text) ?? []
}

export const readTexts = (texts: Record<string, string>): InstallPlan[] =>
  readHelmfiles(toInstallerFiles(toFiles({ ...texts, ...ECHO_CHART })))

/** The objects of the enabled releases of a case's environment. */
export function renderCase({ files, environment }: HelmfileCase): string[] {
  const [root] = Object.keys(files)
  const plan = readTexts(files).find(({ name }) => name === (environment ? `${root}@${environment}` : root))
  assert.ok(plan)
  assert.deepEqual([...plan.unread, ...plan.releases.flatMap(({ unknown }) => unknown)], [])
  return objectsIn(plan.releases.filter(({ isDisabled }) => !isDisabled).flatMap(renderEcho))
}
