import type { ManifestCluster } from './cluster.ts'
import { podTexts } from './read-containers.ts'
import type { Workload } from './workload.ts'

/** Pods whose service account has a binding probably call kube-apiserver. */
export const isApiClient = (workload: Workload, cluster: ManifestCluster): boolean =>
  cluster.memo(boundAccounts).has(`${workload.namespace}/${podTexts(workload).serviceAccountName}`)

const boundAccounts = ({ access }: ManifestCluster): Set<string> =>
  new Set(access.flatMap(one => ('role' in one ? one.serviceAccounts : [])))
