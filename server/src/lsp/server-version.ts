import type { CheckOptions } from '../api/problem.ts'
import { memoize, memoizeByObject } from '../base/memoize.ts'
import { formatMinor, type Minor } from '../kubernetes/version.ts'
import { withServerVersion } from '../workspace/server-version.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { supportedObjects } from '../workspace/supported-objects.ts'

/** The options for a file. If it is the audit policy of a kube-apiserver, all features use the version of that server. */
export function optionsWithApiServerVersion(uri: string, snapshot: Snapshot, options: CheckOptions): CheckOptions {
  const first = snapshot.files.get(uri)?.stream().documents[0]
  const [policy] =
    options.kubernetesVersion === undefined && first && /audit\.k8s\.io|\blevel\b/.test(first.document.text)
      ? supportedObjects(uri, first)
      : []
  if (!policy || policy.object.clusterVersion !== undefined) return options
  const version = withServerVersion(policy, () => snapshot.written().policies).object.clusterVersion
  return version === undefined ? options : withVersion(options)(version)
}

/** Results stay valid as long as the options are the same object. */
const withVersion = memoizeByObject((options: CheckOptions) =>
  memoize((version: Minor): CheckOptions => ({ ...options, kubernetesVersion: formatMinor(version) })),
)
