import { clusterContexts, renderCluster } from '../node/deployments/cluster.ts'
import { renderedText } from '../node/deployments/rendering.ts'
import { RenderError } from '../node/deployments/run-tool.ts'
import type { Clusters } from './environment.ts'

/** The clusters that kubectl can read on this machine. */
export const nodeClusters: Clusters = {
  contexts: clusterContexts,
  async read(context, signal) {
    const settings = { cwd: process.cwd(), kubernetesVersion: '', signal }
    const rendering = await renderCluster(context, settings).catch((error: unknown) => {
      throw error instanceof RenderError ? new Error(`${error.message}\n${error.details}`.trim()) : error
    })
    return { text: renderedText(rendering), unread: rendering.unread ?? [], lacks: rendering.lacks }
  },
}
