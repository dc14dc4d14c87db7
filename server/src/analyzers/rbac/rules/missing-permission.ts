import { memoize } from '../../../base/memoize.ts'
import type { Workload } from '../../../cluster/workload.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import { isSameObject } from '../../../objects/object.ts'
import { formatRequest } from '../../../request/line/format-request.ts'
import { atValue } from '../../../yaml/path.ts'
import { bindingExample, joinDocuments, roleExample, roleRuleExample } from '../../access-lists/examples.ts'
import type { DeployedObjects } from '../../contract/deployed-objects.ts'
import type { Finding } from '../../contract/finding.ts'
import { defineRule } from '../../contract/rule.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { joinIntoRequirements, userOfWorkload } from '../analysis/requirements/compare.ts'
import { listAccountDenials, type UnmetRequirements } from '../analysis/requirements/denials.ts'
import { formatMissingRequirements } from '../analysis/requirements/requirement.ts'
import { listProgramsByContainer } from '../analysis/requirements/sources.ts'
import { indexDeployedRbac } from '../evaluate/deployed-index.ts'

const CONTROLLER = `apiVersion: v1
kind: ServiceAccount
metadata:
  name: disk-csi
  namespace: shop
---
apiVersion: v1
kind: Pod
metadata:
  name: disk-csi
  namespace: shop
spec:
  serviceAccountName: disk-csi
  containers:
    - name: attacher
      image: registry.k8s.io/sig-storage/csi-attacher:v4.8.1
`

const attacherExample = (patchableResources: string): string =>
  joinDocuments(
    roleExample(
      [
        roleRuleExample('[""]', '[persistentvolumes]', '[get, list, watch]'),
        roleRuleExample('[storage.k8s.io]', '[volumeattachments]', '[get, list, watch]'),
        roleRuleExample('[storage.k8s.io]', patchableResources, '[patch]'),
      ],
      { kind: 'ClusterRole', name: 'disk-csi' },
    ),
    bindingExample(
      '{kind: ServiceAccount, name: disk-csi, namespace: shop}',
      '{apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: disk-csi}',
      { kind: 'ClusterRoleBinding', name: 'disk-csi' },
    ),
    CONTROLLER,
  )

/** `checks` is empty, because the findings are reported at workloads and in Go files, not at roles or bindings. */
const rule = defineRule<RbacContext>()({
  id: 'rbac/missing-permission',
  severity: 'warning',
  docs: {
    finds: 'A permission that a controller or CSI sidecar needs, but that no role grants.',
    why: "The program starts, and then gets a 403. This often follows an upgrade. The needs of csi-provisioner, csi-attacher, csi-resizer and csi-snapshotter follow from their version and flags; the warning is at the image. With --leader-elect, --leader-election or --enable-leader-election, a program needs get, create and update on Leases, in the pod's namespace or in the one that a flag such as --leader-election-namespace names; the warning is at the flag. Since client-go 0.24, a lock in a ConfigMap or in Endpoints is not enough. A call of GetEventRecorder(…) of controller-runtime v0.23 or later needs create and patch on events in events.k8s.io; the warning is at the Go call.",
    exceptions: [
      "Images and versions that Whichrule does not know, flags with unknown values, and needs that depend on a driver's capabilities; an attacher whose CSIDriver has attachRequired: false; containers with a kubeconfig flag, --master or KUBECONFIG; service accounts that are not in the target, have no binding, or have a role that is not in the files; namespaces in which a remote chart or another unknown source may add a binding. A rule with resourceNames counts, whichever Lease it names. No warning does not mean that a role is complete.",
    ],
    fixes:
      'Adds all that the container lacks, as `whichrule allow` does. For the event recorder, it edits the marker together with the generated role, or the role if there are no markers. This grants more, so it is not applied automatically.',
    bad: attacherExample('[volumeattachments]'),
    good: attacherExample('[volumeattachments, volumeattachments/status]'),
  },
  checks: [],
})

export default rule

/** Reports each container of the workload that lacks permissions. Other objects are only read if it has requirements. */
export function checkRequiredPermissions(
  workload: Workload,
  deployed: () => DeployedObjects,
  version: Minor,
): Finding[] {
  if (listProgramsByContainer(workload, () => deployed().cluster, version).length === 0) return []
  const denials = deployed().memo(createDenialLookup)(version)(userOfWorkload(workload))
  return denials.filter(denial => isSameObject(denial.workload.object, workload.object)).map(toFinding)
}

/** For `deployed.memo`, so that the workloads of one service account are only compared once. */
function createDenialLookup(deployed: DeployedObjects) {
  const grants = { index: deployed.memo(indexDeployedRbac), cluster: deployed.cluster }
  return memoize((version: Minor) =>
    memoize((user: string) => withoutRepeatedCauses(listAccountDenials(user, grants, version))),
  )
}

/**
 * Drops the warning for a generic program (leader election) if its missing permissions are all reported for a sidecar
 * or an earlier container.
 */
function withoutRepeatedCauses(denials: readonly UnmetRequirements[]): UnmetRequirements[] {
  const listRequests = ({ missing }: UnmetRequirements) => missing.map(({ request }) => formatRequest(request))
  const keptDenials = denials.filter(({ program }) => !program.isGeneric)
  const reportedRequests = new Set(keptDenials.flatMap(listRequests))
  for (const denial of denials.filter(({ program }) => program.isGeneric)) {
    const requests = listRequests(denial)
    if (requests.some(request => !reportedRequests.has(request))) keptDenials.push(denial)
    for (const request of requests) reportedRequests.add(request)
  }
  return keptDenials
}

function toFinding({ workload, program, missing }: UnmetRequirements): Finding {
  const missingRequests = missing.map(({ request }) => request)
  return {
    rule: rule.id,
    severity: rule.severity,
    message: formatMissingRequirements(program.name, joinIntoRequirements(missing), workload.namespace),
    at: atValue(program.path),
    missingRequests,
    ...(missingRequests[0] && { request: formatRequest(missingRequests[0]) }),
  }
}
