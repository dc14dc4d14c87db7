import { listKubectlContexts, readCluster } from '../../node/targets/cluster.ts'
import { RenderError } from '../../node/targets/run-tool.ts'
import type { Clusters } from '../files/environment.ts'

/** The clusters that kubectl can read on this machine. */
export const nodeClusters: Clusters = {
  contexts: listKubectlContexts,
  read: (context, namespace, signal) =>
    readCluster(context, { namespaces: [namespace] }, signal).catch((error: unknown) => {
      throw error instanceof RenderError ? new Error(`${error.message}\n${error.details}`.trim()) : error
    }),
}
