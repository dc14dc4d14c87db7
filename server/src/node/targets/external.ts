/** Builds a target with the installed kubectl or Helm. Both throw a RenderError if the program fails. */
import { realpathSync } from 'node:fs'
import { resolve } from 'node:path'
import type { Release } from '../../helm/model/types.ts'
import { describeSystemError } from '../files/read-file.ts'
import { RenderError, runTool } from './run-tool.ts'

/** Makes a path absolute, so that Helm and kubectl cannot mistake it for an option or a remote name. */
function realPath(path: string, cwd: string): string {
  try {
    return realpathSync(resolve(cwd, path))
  } catch (error) {
    throw new RenderError(`${path} cannot be read: ${describeSystemError(error)}.`)
  }
}

export const runKustomize = (folder: string, cwd: string): Promise<string> =>
  runTool('kubectl', ['kustomize', realPath(folder, cwd)])

interface HelmArguments extends Omit<Release, 'values'> {
  values: readonly string[]
  set: readonly string[]
}

export const runHelm = (chart: string, release: HelmArguments, cwd: string): Promise<string> =>
  runTool('helm', [
    'template',
    // A "$ref" in values.schema.json makes Helm request a URL.
    '--skip-schema-validation',
    '--skip-tests',
    `--namespace=${release.namespace}`,
    `--kube-version=${release.kubernetesVersion}`,
    ...release.values.map(file => `--values=${realPath(file, cwd)}`),
    ...release.set.map(pair => `--set=${pair}`),
    ...(release.apis ?? []).map(api => `--api-versions=${api}`),
    // The name can come from Chart.yaml, and must not become an option.
    '--',
    release.name,
    realPath(chart, cwd),
  ])
