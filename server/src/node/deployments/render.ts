import { resolve } from 'node:path'
import type { Deployment } from '../../config/deployments.ts'
import { renderCluster } from './cluster.ts'
import { renderKustomization } from './kustomize.ts'
import { realPath } from './paths.ts'
import { type Rendering, type RenderSettings, renderedObjects } from './rendering.ts'
import { RenderError, runTool } from './run-tool.ts'

/** Runs kubectl or Helm, and throws a RenderError if that fails. */
export async function render(deployment: Deployment, settings: RenderSettings): Promise<Rendering> {
  const { kustomize, helm, context = '' } = deployment
  if (kustomize !== undefined) return renderKustomization(kustomize, settings)
  return helm === undefined ? renderCluster(context, settings) : renderChart(helm, deployment, settings)
}

/** The output of `helm template`. Its comments name the templates that the objects come from. */
async function renderChart(
  chart: string,
  { release, values = [], set = [], namespace }: Deployment,
  { cwd, kubernetesVersion, signal }: RenderSettings,
): Promise<Rendering> {
  if (namespace === undefined) throw new RenderError('Helm needs a namespace, because templates can use it.')
  const folder = realPath(chart, cwd)
  const files = values.map(file => realPath(file, cwd))
  const args = [
    'template',
    ...(release === undefined ? [] : [`--name-template=${release}`]),
    `--namespace=${namespace}`,
    `--kube-version=${kubernetesVersion}`,
    ...files.map(file => `--values=${file}`),
    ...set.map(pair => `--set=${pair}`),
    folder,
  ]
  const objects = renderedObjects(await runTool('helm', args, signal), ({ text }) => {
    const [, template] = /^# Source: [^/\n]+\/(.+)$/m.exec(text) ?? []
    return { text, file: template && resolve(folder, template) }
  })
  return { objects, sources: [folder, ...files] }
}
