/** Finds the sources that Istio's rules name, and that no workload in the files stands for. */

import { distinctBy } from '../../../../base/distinct-by.ts'
import { readWorkloadAccount } from '../../../../cluster/account-use.ts'
import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { displayText } from '../../../../yaml/placeholder.ts'
import { createPodEndpoint, type PodEndpoint } from '../../evaluate/endpoint.ts'
import { listNamedSources } from '../../evaluate/istio/match.ts'
import { ACCOUNT_KEY } from '../../model/cilium/labels.ts'
import { readMeshPolicy } from '../../model/istio/read.ts'

export const listMeshSources = ({ meshPolicies }: ManifestIndex) =>
  distinctBy(
    meshPolicies.flatMap(object => listNamedSources(readMeshPolicy(object))),
    ({ namespace, account }) => `${namespace}/${account}`,
  )

export const listUnseenAccountPods = (cluster: ManifestIndex): PodEndpoint[] =>
  listMeshSources(cluster)
    .filter(({ account }) => account !== '*')
    .filter(({ namespace, account }) =>
      cluster.workloadsIn(namespace).every(workload => readWorkloadAccount(workload).account !== account),
    )
    .map(({ namespace, account }) => ({
      ...createPodEndpoint({
        namespace,
        namespaceLabels: cluster.namespaceLabels(namespace),
        labels: new Map([[ACCOUNT_KEY, account]]),
        ports: [],
      }),
      title: displayText(`pods with the service account ${namespace}/${account}`),
      portsKnown: false,
    }))
