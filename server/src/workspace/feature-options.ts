import type { Analyzer } from '../analyzers/contract/analyzer.ts'
import { type CheckContext, resolveServerSettings } from '../analyzers/contract/context.ts'
import type { CheckOptions } from '../api/problem.ts'
import type { KubernetesObject } from '../objects/object.ts'
import type { Cluster } from './snapshot/cluster.ts'
import type { Snapshot } from './snapshot/snapshot.ts'
import type { OpenTarget } from './target-selection/open-target.ts'

/** The options of editor features. For a version range they use its newest version, as explain does. */
export interface FeatureOptions
  extends Pick<CheckOptions, 'kubernetesVersion' | 'featureGates' | 'bucketPermission' | 'namespace'> {
  /** All files; absent if they are not known. */
  snapshot?: Snapshot | undefined
  /** The objects to use in place of those that are written in the files. */
  deployed?: OpenTarget | undefined
  /** The objects that are deployed with the one in question. It takes precedence over `deployed`. */
  cluster?: (() => Cluster) | undefined
}

/** Creates the context that an analyzer receives. Other objects are read lazily. */
export const createCheckContext = (
  { snapshot, deployed, cluster = deployed?.cluster, ...options }: FeatureOptions,
  analyzer?: Analyzer,
  object?: KubernetesObject,
): CheckContext => ({
  ...resolveServerSettings(options, object),
  ...(snapshot && analyzer && { deployed: () => (cluster ?? snapshot.written)().deployed(analyzer) }),
})
