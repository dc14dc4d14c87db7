import { dirname, relative, resolve } from 'node:path'
import type { DeploymentDefinition } from '../api/deployment.ts'
import type { CheckOptions } from '../api/problem.ts'
import { CONFIG_FILE } from '../config/config.ts'
import type { Deployment } from '../config/deployments.ts'
import { nearest } from '../kubernetes/nearest.ts'
import { formatMinor, NEWEST, parseVersionRange } from '../kubernetes/version.ts'
import { inFolder } from '../node/deployments/paths.ts'
import { render } from '../node/deployments/render.ts'
import { deploymentTitle, renderedText } from '../node/deployments/rendering.ts'
import { RenderError } from '../node/deployments/run-tool.ts'
import { configurationFinder, withSlashes } from '../node/files/configuration.ts'
import { uninterrupted } from '../node/files/uninterrupted.ts'
import type { SourceFile } from '../workspace/source-file.ts'
import { CommandError } from './command.ts'
import type { Terminal } from './terminal.ts'
import type { TextFile } from './text-file.ts'

/** Options of check, explain, permissions and reach. */
export const DEPLOYMENT_OPTIONS = {
  kustomize: { type: 'string', multiple: true },
  helm: { type: 'string' },
  values: { type: 'string', multiple: true },
  set: { type: 'string', multiple: true },
  release: { type: 'string' },
  context: { type: 'string' },
  deployment: { type: 'string' },
  external: { type: 'boolean' },
} as const

export const DEPLOYMENT_HELP = `  --kustomize DIR            Build this kustomization, instead of all that PATH contains. Can be repeated.
  --external                 Let kubectl build it, for example if it has remote resources.
  --helm CHART               Also read what "helm template" prints for this chart. Needs --namespace.
  --values FILE, --set K=V, --release NAME
                             Values and release name for --helm.
  --context NAME             Also read the objects of a cluster with kubectl, except Secrets and ConfigMaps.
  --deployment NAME          Also read one of these that ${CONFIG_FILE} defines under "deployments".`

/** The values of these options, and of --namespace. */
export interface DeploymentValues extends Omit<Deployment, 'kustomize'> {
  kustomize?: readonly string[]
  deployment?: string
  external?: boolean
}

const namesDeployment = ({ kustomize, helm, context }: DeploymentValues): boolean =>
  (kustomize ?? helm ?? context) !== undefined

/** Whether another program prints the objects. */
export const isRendered = (values: DeploymentValues): boolean => deploymentSources(values).length > 0

/** Without a PATH, a command reads the current folder, unless an option names its input. */
export const pathsOrDefault = (paths: readonly string[], values: DeploymentValues = {}): readonly string[] =>
  paths.length === 0 && !namesDeployment(values) ? ['.'] : paths

/** The options that --deployment means, in the configuration above the current folder. Others override them. */
export function withDeployment<V extends DeploymentValues>(values: V, { cwd, fail }: Terminal): V {
  const { deployment: name } = values
  if (name === undefined) return values
  if (namesDeployment(values))
    throw new CommandError('--deployment cannot be used with --kustomize, --helm or --context.')
  const file = configurationFinder(cwd, fail)({ path: undefined })
  const all = file?.config.deployments ?? {}
  if (!file || !Object.hasOwn(all, name)) {
    const guess = nearest(name, Object.keys(all))
    const hint = guess === undefined ? '' : ` Did you mean ${guess}?`
    throw new CommandError(`no deployment ${name} in ${file?.uri ?? CONFIG_FILE}.${hint}`)
  }
  const { kustomize, ...named } = inFolder(dirname(file.uri), all[name] ?? {})
  return { ...named, ...(kustomize !== undefined && { kustomize: [kustomize] }), ...values }
}

/** Something to render: the option that names it, and the path whose configuration applies to it. */
export interface DeploymentSource {
  option: string
  path: string
  deployment: Deployment
}

/** The deployments that the options define. Their paths start at the current folder, like the names of the files. */
export function definitionsOf(given: DeploymentValues, cwd: string): DeploymentDefinition[] {
  const { kustomize = [], helm, values, set, release, external } = given
  const place = (path: string) => withSlashes(relative(cwd, resolve(cwd, path)))
  if (external) return []
  return [
    ...kustomize.map(folder => ({ kustomize: place(folder) })),
    ...(helm === undefined ? [] : [{ helm: place(helm), values: values?.map(place), set, release }]),
  ]
}

export function deploymentSources({
  kustomize = [],
  helm,
  context,
  external,
  ...values
}: DeploymentValues): DeploymentSource[] {
  const ofHelm = (['values', 'set', 'release'] as const).find(key => values[key] !== undefined)
  if (helm === undefined && ofHelm) throw new CommandError(`--${ofHelm} needs --helm CHART.`)
  return [
    ...(external ? kustomize : []).map(path => ({
      option: `--kustomize ${path}`,
      path,
      deployment: { kustomize: path },
    })),
    ...(helm === undefined || !external
      ? []
      : [{ option: `--helm ${helm}`, path: helm, deployment: { ...values, helm } }]),
    ...(context === undefined ? [] : [{ option: `--context ${context}`, path: '.', deployment: { context } }]),
  ]
}

export async function renderSource(
  { option, deployment }: DeploymentSource,
  { namespace, kubernetesVersion = '' }: CheckOptions,
  { cwd, fail }: Terminal,
): Promise<TextFile & Pick<SourceFile, 'lacks'>> {
  if (deployment.helm !== undefined && namespace === undefined)
    throw new CommandError('--helm needs --namespace NS, because templates can use it.')
  const version = formatMinor(parseVersionRange(kubernetesVersion)?.to ?? NEWEST)
  const settings = { cwd, kubernetesVersion: version }
  try {
    const rendering = await uninterrupted(() => render({ ...deployment, namespace }, settings))
    for (const problem of rendering.unread ?? [])
      fail(`${option}: some objects could not be read, so questions that need them have no answer.`, problem)
    const source = { uri: deploymentTitle(deployment), text: renderedText(rendering) }
    return { ...source, path: undefined, byteOrderMark: false, writable: false, lacks: rendering.lacks }
  } catch (error) {
    if (error instanceof RenderError) throw new CommandError(`${option}: ${error.message}`, error.details)
    throw error
  }
}
