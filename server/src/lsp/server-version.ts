import type { CheckOptions } from '../api/problem.ts'
import { memoize, memoizeByObject } from '../base/memoize.ts'
import { formatMinor, type Minor } from '../kubernetes/version.ts'
import { withServerVersion } from '../workspace/snapshot/audit-setup.ts'
import type { Snapshot } from '../workspace/snapshot/snapshot.ts'
import { supportedObjects } from '../workspace/snapshot/supported-objects.ts'

/** The options for a file. If it is the audit policy of a kube-apiserver, all features use the version of that server. */
export function optionsWithApiServerVersion(uri: string, snapshot: Snapshot, options: CheckOptions): CheckOptions {
  const firstDocument = snapshot.files.get(uri)?.stream().documents[0]
  if (options.kubernetesVersion !== undefined || !firstDocument) return options
  if (!MAY_BE_AUDIT_POLICY.test(firstDocument.document.text)) return options
  const [policy] = supportedObjects(uri, firstDocument)
  if (!policy || policy.object.clusterVersion !== undefined) return options
  const version = withServerVersion(policy, () => snapshot.written().policies).object.clusterVersion
  return version === undefined ? options : withVersion(options)(version)
}

/** This text search is only a heuristic, which saves reading the objects of most other files. */
const MAY_BE_AUDIT_POLICY = /audit\.k8s\.io|\blevel\b/

/**
 * Sets kubernetesVersion in a copy of the options. It returns the same object for the same version, because cached
 * results are compared by identity.
 */
const withVersion = memoizeByObject((options: CheckOptions) =>
  memoize((version: Minor): CheckOptions => ({ ...options, kubernetesVersion: formatMinor(version) })),
)
