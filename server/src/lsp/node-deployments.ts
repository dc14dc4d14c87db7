import { existsSync } from 'node:fs'
import { basename, dirname, join, relative, resolve } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { CONFIG_FILE } from '../config/config.ts'
import type { Deployment } from '../config/deployments.ts'
import { clusterContexts } from '../node/deployments/cluster.ts'
import { inFolder } from '../node/deployments/paths.ts'
import { render } from '../node/deployments/render.ts'
import { deploymentTitle, renderedText } from '../node/deployments/rendering.ts'
import { RenderError } from '../node/deployments/run-tool.ts'
import { createSourceMap } from '../node/deployments/source-map.ts'
import { readDocuments, scalarTextAt } from '../node/deployments/written-objects.ts'
import { withSlashes } from '../node/files/configuration.ts'
import { isKustomization } from '../workspace/kustomize/kustomization.ts'
import type { Deployments, Environment } from './environment.ts'
import { nodeFiles } from './node-files.ts'
import type { DeploymentChoice } from './protocol.ts'

/** What kubectl and Helm can render on this machine. Paths of deployments are absolute. */
export const nodeDeployments = (configurationFor: Environment['configurationFor']): Deployments => ({
  async list(folders) {
    const roots = folders.filter(folder => folder.startsWith('file:')).map(folder => fileURLToPath(folder))
    const [root = process.cwd()] = roots
    const files = (await nodeFiles.list(folders)).map(uri => fileURLToPath(uri))
    const configurations = new Map<string, Record<string, Deployment>>()
    for (const file of [...roots.map(folder => join(folder, CONFIG_FILE)), ...files]) {
      const found = configurationFor(pathToFileURL(file).href)
      if (found) configurations.set(dirname(resolve(found.uri)), found.config.deployments ?? {})
    }
    const toChoice = (deployment: Deployment, name?: string): DeploymentChoice => {
      const { kustomize, helm } = deployment
      const uri = pathToFileURL(join(kustomize ?? helm ?? root, CONFIG_FILE)).href
      const title = deploymentTitle({
        ...deployment,
        ...(kustomize !== undefined && { kustomize: shortPath(kustomize, roots) }),
      })
      const { namespace = configurationFor(uri)?.config.namespace } = deployment
      return {
        title: name ?? title,
        ...(name !== undefined && { description: title }),
        deployment: { ...deployment, namespace },
        uri,
      }
    }
    return [
      ...Array.from(configurations, ([folder, deployments]) =>
        Object.entries(deployments).map(([name, deployment]) => toChoice(inFolder(folder, deployment), name)),
      ).flat(),
      ...files.flatMap(file => deploymentsAt(file, files)).map(deployment => toChoice(deployment)),
      ...(await clusterContexts()).map(context => toChoice({ context })),
    ]
  },
  async render(deployment, { uri, kubernetesVersion, signal }) {
    const settings = { cwd: process.cwd(), kubernetesVersion, signal }
    const rendering = await render(deployment, settings).catch((error: unknown) => {
      throw error instanceof RenderError ? new Error(`${error.message}\n${error.details}`.trim()) : error
    })
    const text = renderedText(rendering)
    return {
      text,
      toSources: createSourceMap({ uri, text }, rendering, file => pathToFileURL(file).href),
      sources: rendering.sources.map(path => pathToFileURL(path).href),
      unread: rendering.unread ?? [],
      lacks: rendering.lacks,
    }
  },
})

/** Relative to the folder of the workspace that contains it. */
function shortPath(path: string, roots: readonly string[]): string {
  const root = roots.find(folder => path.startsWith(folder)) ?? ''
  return withSlashes(relative(root, path)) || basename(path)
}

/** The kustomization or chart that a file describes, and the chart with each of the files that replace some of its values. */
function deploymentsAt(file: string, files: readonly string[]): Deployment[] {
  const folder = dirname(file)
  const name = basename(file)
  if (isKustomization(name)) {
    // Components only work within other kustomizations.
    const isComponent = readDocuments(file).some(
      ({ document }) => scalarTextAt(document.root, ['kind']) === 'Component',
    )
    return isComponent ? [] : [{ kustomize: folder }]
  }
  // A chart in the folder "charts" of another one is its dependency.
  if (name !== 'Chart.yaml' || existsSync(resolve(folder, '../../Chart.yaml'))) return []
  const values = files.filter(one => dirname(one) === folder && /^values[-._].+\.ya?ml$/.test(basename(one)))
  return [{ helm: folder }, ...values.map(one => ({ helm: folder, values: [one] }))]
}
