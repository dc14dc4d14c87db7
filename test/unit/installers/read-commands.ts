/** Reads the helm commands in a small repository, and formats the plans. */

import { posix } from 'node:path'
import type { ValuesLayer } from '../../../server/src/helm/model/types.ts'
import { INSTALLER_READERS } from '../../../server/src/installers/index.ts'
import type { InstalledRelease, InstallerFiles, InstallPlan } from '../../../server/src/installers/plan.ts'
import { PLACEHOLDER } from '../../../server/src/yaml/placeholder.ts'
import { nodeToValue } from '../../../server/src/yaml/value.ts'

export const SCRIPT = 'ci/x.sh'
export const WORKFLOW = '.github/workflows/cd.yaml'
export const GITLAB = '.gitlab-ci.yml'
export const HELM = 'helm upgrade -i app charts/app'

export function read(path: string, text: string, others: Record<string, string> = {}): InstallPlan[] {
  const texts = {
    'charts/app/Chart.yaml': 'name: app',
    'env/dev.yaml': '',
    'env/prod.yaml': '',
    'ci/lib.sh': 'NS=lib',
    ...others,
    [path]: text,
  }
  const files = new Map(Object.entries(texts).map(([name, content]) => [name, { path: name, text: () => content }]))
  const view: InstallerFiles = {
    files: [...files.values()],
    fileAt: name => files.get(name),
    chartFolders: new Set(['charts/app']),
    root: '',
    join: posix.join,
  }
  const [readHelmCommands] = INSTALLER_READERS
  return [...(readHelmCommands?.(view) ?? [])]
}

function formatLayer(layer: ValuesLayer): string {
  if ('set' in layer) return (layer.isString ? 'string:' : '') + layer.set
  return 'file' in layer ? layer.file.path : JSON.stringify(nodeToValue(layer.root))
}

function formatRelease({ name = '?', namespace = '?', chart, values, unknown }: InstalledRelease): string {
  const charts = []
  if (chart.type === 'remote') charts.push(`${chart.source?.repository}/${chart.name}:${chart.version}`)
  if (chart.type === 'unknown') charts.push(`one of ${chart.folders}`)
  return [
    `${namespace}/${name}`,
    ...charts,
    ...values.map(formatLayer),
    ...unknown.map(({ title, keys }) => `<${keys ?? title}>`),
  ]
    .join(' ')
    .replaceAll(PLACEHOLDER, '?')
}

export const format = (path: string, text: string, others?: Record<string, string>): string[] =>
  read(path, text, others).map(({ name, releases, unread, createsCluster }) =>
    `${name.slice(path.length)} ${createsCluster ? 'test ' : ''}${unread.length > 0 ? 'unread ' : ''}${releases.map(formatRelease).join('; ')}`.trim(),
  )

export const job = (text: string): string => `jobs:\n  go:\n    ${text.replaceAll('\n', '\n    ')}\n`
export const step = (shell: string, code: string): string =>
  job(`env: {N: a}\nsteps:\n- shell: ${shell}\n  run: ${JSON.stringify(code)}`)
