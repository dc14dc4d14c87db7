import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { type DeploymentValues, definesDeployment, pathsOrDefault } from './deployment.ts'
import type { Terminal } from './terminal.ts'

/** Reads "CHART --values FILE" as Helm does: if exactly one PATH is a chart, it becomes --helm. */
export function withNamedChart<Values extends DeploymentValues>(
  args: { values: Values; positionals: string[] },
  { cwd }: Terminal,
): { values: Values; positionals: string[] } {
  const { values, positionals } = args
  const hasHelmOption = (values.values ?? values.set ?? values.release) !== undefined
  if (!hasHelmOption || definesDeployment(values) || values.deployment !== undefined) return args
  const [helm, ...others] = pathsOrDefault(positionals).filter(path => existsSync(resolve(cwd, path, 'Chart.yaml')))
  if (helm === undefined || others.length > 0) return args
  return { values: { ...values, helm }, positionals: positionals.filter(path => path !== helm) }
}
