import { canDiffer, type KubernetesObject } from '../../objects/object.ts'
import type { CheckContext } from '../context.ts'
import { defineKind } from '../kind.ts'
import { flatMapInSteps } from '../steps.ts'
import { destinationsOf } from './destinations.ts'
import { editing } from './editing.ts'
import { isKubeconfig, readKubeconfig } from './kubeconfig.ts'
import type { ApiServer } from './model.ts'
import { reviewOf, serversUsing, serverVersionOf } from './named-files.ts'
import { readFlags } from './read-flags.ts'
import { fileReferences } from './references.ts'
import type { ServerReview } from './review.ts'
import { fileOf } from './review.ts'
import { rules } from './rules/index.ts'
import { serverOf } from './server-of.ts'

/** How kube-apiserver is started, as far as it concerns auditing. */
export default defineKind<ServerReview>({
  id: 'kube-apiserver',
  title: 'API server',
  group: 'kubeadm.k8s.io',
  kinds: ['ClusterConfiguration'],
  words: ['kube-apiserver', 'ClusterConfiguration', 'clusters:'],
  isOwn: object => serverOf(object) !== undefined || isKubeconfig(object),
  looksLike: () => false,
  rules,
  read: (object, context) => ({ model: object.shared(reviewOf) ?? readWebhook(object, context), findings: [] }),
  neighbours: () => '',
  risks: () => [],
  editing,
  versionFor: serverVersionOf,
  references: fileReferences,
  completes: destinationsOf,
  explain: () => () => flatMapInSteps([], () => []),
})

/** A kubeconfig is only checked if a server names it. */
function readWebhook(object: KubernetesObject, { around }: CheckContext): ServerReview {
  const nothing = { server: NO_SERVER, flags: readFlags([]) }
  const usedBy = serversUsing(object.uri, 'audit-webhook-config-file', around?.().objects ?? [])[0]?.shared(reviewOf)
  const path = usedBy && fileOf(usedBy, 'audit-webhook-config-file')?.value
  if (!usedBy || path === undefined || canDiffer(object)) return nothing
  return { ...nothing, webhook: { ...readKubeconfig(object), usedBy, folder: path.slice(0, path.lastIndexOf('/')) } }
}

const NO_SERVER: ApiServer = { arguments: [], mounts: [], misread: [], partial: true, path: [], add: () => [] }
