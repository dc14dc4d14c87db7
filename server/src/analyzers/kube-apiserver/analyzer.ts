/**
 * Checks how kube-apiserver is started. One model (`ApiServer`: arguments and mounts) has a reader for each place where
 * they are written, which can also add new ones. It answers no requests, but `auditSetup` adds to the answers of audit
 * policies where the events end up. `named-files.ts` finds the servers that use a policy or kubeconfig.
 */
import { flatMapTask } from '../../base/task.ts'
import { Kubeconfig } from '../../generated/validators.js'
import { canDiffer, type KubernetesObject } from '../../objects/object.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { defineAnalyzer } from '../analyzer.ts'
import type { CheckContext } from '../context.ts'
import type { Finding } from '../finding.ts'
import { decodeFinding } from '../validation/decode-finding.ts'
import { structureProblems } from '../validation/structure.ts'
import { destinationsOf, isStrictFor } from './destinations.ts'
import { editing } from './editing.ts'
import { isKubeconfig, readKubeconfig } from './kubeconfig.ts'
import type { ApiServer } from './model.ts'
import { kubeconfigsOf, readsAsPolicy, reviewOf, serversUsing, serverVersionOf } from './named-files.ts'
import { readFlags } from './read-flags.ts'
import { fileReferences } from './references.ts'
import type { ServerContext } from './review.ts'
import { fileOf, isRead } from './review.ts'
import { rules } from './rules/index.ts'
import { kubeconfigSchema } from './schema.ts'
import { serverOf } from './server-of.ts'
import { withPlaceholders } from './variables.ts'

/** How kube-apiserver is started, as far as it concerns auditing. */
export default defineAnalyzer<ServerContext>({
  id: 'kube-apiserver',
  title: 'API server',
  group: 'kubeadm.k8s.io',
  kinds: ['ClusterConfiguration'],
  detection: {
    words: ['kube-apiserver', 'ClusterConfiguration', 'clusters:', 'current-context', 'kubeAPIServer'],
    matchesContent: object => serverOf(object) !== undefined || isKubeconfig(object),
    looksLike: () => false,
  },
  rules,
  read(object, context) {
    const model = object.memo(reviewOf) ?? readWebhook(object, context)
    const findings = model.webhook ? wrongTypesIn(object) : []
    // kube-apiserver does not get to the content of a file that it cannot decode.
    return { model: findings.length > 0 ? NOTHING : model, findings }
  },
  risks: () => [],
  editing,
  questions: {
    explain: () => () => flatMapTask([], () => []),
  },
  relations: {
    partitionKey: () => '',
    references: fileReferences,
  },
  auditSetup: {
    versionFor: serverVersionOf,
    readsAsPolicy,
    traceDestinations: destinationsOf,
    isStrictFor,
  },
})

/** A kubeconfig is only checked if a server names it. */
function readWebhook(object: KubernetesObject, { deployed }: CheckContext): ServerContext {
  const objects = deployed?.().objects ?? []
  const [server] = serversUsing(object.uri, 'audit-webhook-config-file', objects)
  if (!server || !kubeconfigsOf(server, objects).some(({ uri }) => uri === object.uri)) return NOTHING
  const usedBy = server.memo(reviewOf)
  const path = usedBy && fileOf(usedBy, 'audit-webhook-config-file')?.value
  if (!usedBy || path === undefined || canDiffer(object) || hasPlaceholder(withPlaceholders(object.document.text)))
    return NOTHING
  if (!isRead(usedBy, 'audit-webhook-config-file')) return NOTHING
  return { ...NOTHING, webhook: { ...readKubeconfig(object), usedBy, folder: path.slice(0, path.lastIndexOf('/')) } }
}

const wrongTypesIn = (object: KubernetesObject): Finding[] =>
  structureProblems(object.root, Kubeconfig, kubeconfigSchema).flatMap(problem =>
    problem.type === 'Decode' ? decodeFinding(object, problem, 'kubeconfig', kubeconfigSchema) : [],
  )

const NO_SERVER: ApiServer = { arguments: [], mounts: [], misread: [], incomplete: true, path: [], add: () => [] }
const NOTHING: ServerContext = { server: NO_SERVER, flags: readFlags([]) }
