/** The types of Terraform's resources that Whichrule reads. The hosts use them to decide whether to load the parser. */

import { mayGrantCloudAccess } from './cloud-grants.ts'
import { isTerraformModuleFile } from './file-names.ts'
import { memoizeByObject } from './memoize.ts'

/** The kinds of the Kubernetes provider's resources, by their type without "_v1". */
export const KINDS_OF_RESOURCES = new Map(
  Object.entries({
    kubernetes_role: ['rbac.authorization.k8s.io/v1', 'Role'],
    kubernetes_cluster_role: ['rbac.authorization.k8s.io/v1', 'ClusterRole'],
    kubernetes_role_binding: ['rbac.authorization.k8s.io/v1', 'RoleBinding'],
    kubernetes_cluster_role_binding: ['rbac.authorization.k8s.io/v1', 'ClusterRoleBinding'],
    kubernetes_service_account: ['v1', 'ServiceAccount'],
    kubernetes_namespace: ['v1', 'Namespace'],
    kubernetes_network_policy: ['networking.k8s.io/v1', 'NetworkPolicy'],
    kubernetes_deployment: ['apps/v1', 'Deployment'],
    kubernetes_stateful_set: ['apps/v1', 'StatefulSet'],
    kubernetes_daemon_set: ['apps/v1', 'DaemonSet'],
    kubernetes_daemonset: ['apps/v1', 'DaemonSet'],
    kubernetes_job: ['batch/v1', 'Job'],
    kubernetes_cron_job: ['batch/v1', 'CronJob'],
    kubernetes_pod: ['v1', 'Pod'],
    kubernetes_service: ['v1', 'Service'],
    kubernetes_csi_driver: ['storage.k8s.io/v1', 'CSIDriver'],
  } as const),
)

export const isReadResourceType = (type: string): boolean =>
  KINDS_OF_RESOURCES.has(type.replace(/_v1$/, '')) ||
  ['helm_release', 'helm_template', 'kubernetes_manifest', 'kubectl_manifest', 'kubernetes_labels'].includes(type)

const IN_HCL = /\b(?:resource\s+"?|data\s+"?(?=helm_template))((?:helm|kube)\w+)/g
const IN_JSON = /"((?:helm|kube)\w+)"\s*:/g

const REMOTE_SOURCE = /\bsource\s*=\s*"[^."]/
const CHART_ARGUMENT =
  /(?:chart|path)\w{0,20}"?[ \t]*[=:](?:[ \t]*"[^"\n]{0,200}[/$]|[ \t]*[a-z])|repository\s*=\s*"[.$]/

/** Whether a text may pass the path of a chart to a remote module. */
export const mayPassChart = (text: string): boolean =>
  /chart|helm/i.test(text) &&
  text
    .split(/^(?=[a-z])/m)
    .some(block => block.startsWith('module') && REMOTE_SOURCE.test(block) && CHART_ARGUMENT.test(block))

/** Whether a file may define a release, an object or a cloud's grant. */
export const needsHclParser = memoizeByObject((file: { path: string; text(): string }): boolean => {
  if (!isTerraformModuleFile(file.path)) return false
  const matches = file.text().matchAll(file.path.endsWith('.json') ? IN_JSON : IN_HCL)
  return (
    Array.from(matches, ([, type = '']) => type).some(isReadResourceType) ||
    mayPassChart(file.text()) ||
    (!file.path.endsWith('.json') && mayGrantCloudAccess(file.text()))
  )
})
