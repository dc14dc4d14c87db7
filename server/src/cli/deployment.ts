/** The options that say which deployment a command is about. */

import { dirname, relative, resolve } from 'node:path'
import { runSync } from '../base/task.ts'
import { CONFIG_FILE } from '../config/config.ts'
import type { Deployment } from '../config/deployments.ts'
import { findNearestWord } from '../kubernetes/nearest.ts'
import { createPathCheck, type OutsideError } from '../node/files/boundary.ts'
import { type ConfigFile, createConfigFinder, withForwardSlashes } from '../node/files/configuration.ts'
import { folderPath } from '../workspace/kustomize/kustomization.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { CommandError } from './command.ts'
import type { Terminal } from './terminal.ts'

export interface NamedDeployment extends Deployment {
  /** Those of its paths that a configuration names, and that leave its repository. */
  outside?: ReadonlyMap<string, OutsideError> | undefined
}

/** The values of these options, and of --namespace. */
export interface DeploymentValues extends Omit<NamedDeployment, 'name' | 'kustomize'> {
  kustomize?: readonly string[]
  deployment?: string | undefined
  external?: boolean
}

export const definesDeployment = ({ kustomize, helm, context }: DeploymentValues): boolean =>
  (kustomize ?? helm ?? context) !== undefined

/** Whether another program prints the objects. */
export const isExternalDeployment = ({ external, context }: DeploymentValues): boolean =>
  !!external || context !== undefined

/** Without a PATH, a command reads the current folder, unless an option names its input. */
export const pathsOrDefault = (paths: readonly string[], values: DeploymentValues = {}): readonly string[] =>
  paths.length === 0 && !definesDeployment(values) ? ['.'] : paths

/** The option that defines a deployment, for messages. */
export const formatDeploymentOption = (deployment: Deployment): string => `--${formatDeploymentSource(deployment)}`

/** "helm charts/shop" */
export function formatDeploymentSource({ kustomize, helm, context }: Deployment): string {
  if (context !== undefined) return `context ${context}`
  return `${helm === undefined ? 'kustomize' : 'helm'} ${(helm ?? kustomize) || '.'}`
}

/** With paths that start at the current folder, like the names of the files. */
function fromFolder(folder: string, deployment: NamedDeployment, cwd: string): NamedDeployment {
  const { kustomize, helm, values } = deployment
  const place = (path: string) => withForwardSlashes(relative(cwd, resolve(cwd, folder, path)))
  return {
    ...deployment,
    ...(kustomize !== undefined && { kustomize: place(kustomize) }),
    ...(helm !== undefined && { helm: place(helm) }),
    ...(values && { values: values.map(place) }),
  }
}

export function listConfiguredDeployments(file: ConfigFile | undefined, cwd: string): NamedDeployment[] {
  return Object.entries(file?.config.deployments ?? {}).map(([name, written]) => {
    const deployment = fromFolder(dirname(file?.uri ?? ''), { ...written, name }, cwd)
    const outside = pathsOfDeployment(deployment).flatMap(path => {
      const problem = file?.checkPath(resolve(cwd, path))
      return problem ? [[path, problem] as const] : []
    })
    return { ...deployment, outside: new Map(outside) }
  })
}

export const pathsOfDeployment = ({ kustomize, helm, values = [] }: Deployment): string[] =>
  [kustomize ?? [], helm ?? [], values].flat()

/** Returns a function that finds the configuration of a file. `named` are the absolute paths on the command line. */
export const createCliConfigFinder = (
  { cwd, fail, tree, configTree = tree }: Terminal,
  named: readonly string[] = [],
) => createConfigFinder(cwd, fail, createPathCheck(configTree, { cwd, named }), configTree)

/** The options that --deployment means, if the configuration above the current folder has it. Others override them. */
export function expandDeploymentOption<V extends DeploymentValues>(values: V, terminal: Terminal): V {
  if (values.deployment === undefined) return values
  if (definesDeployment(values))
    throw new CommandError('--deployment cannot be used with --kustomize, --helm or --context.')
  const deployments = listConfiguredDeployments(createCliConfigFinder(terminal)({ path: undefined }), terminal.cwd)
  const { kustomize, name, ...defined } = deployments.find(({ name }) => name === values.deployment) ?? {}
  return { ...defined, ...(kustomize !== undefined && { kustomize: [kustomize] }), ...values }
}

/** The deployments that the options define. */
export function deploymentsFromOptions(given: DeploymentValues, cwd: string): NamedDeployment[] {
  const { kustomize = [], helm, values, set, release, context, namespace, deployment: name, external, outside } = given
  const ofHelm = (['values', 'set', 'release'] as const).find(key => given[key] !== undefined)
  if (helm === undefined && ofHelm) throw new CommandError(`--${ofHelm} needs --helm CHART.`)
  if (external && helm === undefined && kustomize.length === 0)
    throw new CommandError('--external needs --kustomize DIR or --helm CHART.')
  return [
    ...kustomize.map(kustomize => ({ name, kustomize })),
    ...(helm === undefined ? [] : [{ name, helm, values, set, release, namespace }]),
    ...(context === undefined ? [] : [{ name, context }]),
  ].map(definition => fromFolder('.', { ...definition, outside }, cwd))
}

/** The name of each deployment, by its path. No chart is rendered for this. */
function namesIn(snapshot: Snapshot): Map<string, string> {
  const { built, charts } = runSync(snapshot.deployments())
  return new Map([...built, ...charts].map(({ path }) => [path, snapshot.nameOf(path)]))
}

/** The snapshots that have the deployment of --deployment, each with its name for it. Without this option, all of them. */
export function filterGroupsByDeployment<T extends { snapshot: Snapshot }>(
  groups: readonly T[],
  typed: string | undefined,
): (T & { deployment?: string })[] {
  if (typed === undefined) return [...groups]
  const chosen = groups.flatMap(group => {
    const names = namesIn(group.snapshot)
    const deployment = [...names.values()].includes(typed) ? typed : names.get(folderPath(typed))
    return deployment === undefined ? [] : { ...group, deployment }
  })
  if (chosen.length > 0) return chosen
  const names = groups.flatMap(({ snapshot }) => [...namesIn(snapshot).values()])
  const [only, ...others] = names.filter(name => name.split('/').includes(typed))
  const guess = findNearestWord(typed, names) ?? (others.length === 0 ? only : undefined)
  const hint = guess === undefined ? '"whichrule deployments" lists them.' : `Did you mean ${guess}?`
  throw new CommandError(`no deployment ${typed} in these files or in ${CONFIG_FILE}. ${hint}`)
}
