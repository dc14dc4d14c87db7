/**
 * Checks how kube-apiserver is started. One model (`ApiServer`: arguments and mounts) has a reader for each place where
 * they are written, which can also add new ones. It answers no requests, but `auditSetup` adds to the answers of audit
 * policies where the events end up. `named-files.ts` finds the servers that use a policy or kubeconfig.
 */
import { flatMapTask } from '../../base/task.ts'
import { Kubeconfig } from '../../generated/validators.js'
import { canDifferFromText, type KubernetesObject } from '../../objects/object.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { defineAnalyzer } from '../analyzer.ts'
import type { CheckContext } from '../context.ts'
import type { Finding } from '../finding.ts'
import { wrongTypeFinding } from '../validation/decode-finding.ts'
import { findStructureProblems } from '../validation/structure.ts'
import { buildAuditBackendSteps, hasStrictAuditMode } from './destinations.ts'
import { editing } from './editing.ts'
import { isKubeconfig, readKubeconfig } from './kubeconfig.ts'
import type { ApiServer } from './model.ts'
import {
  findServersUsingFile,
  findServerVersion,
  findWebhookKubeconfigs,
  isPolicyFileOfServer,
  readServerContext,
} from './named-files.ts'
import { readApiServerFlags } from './read-flags.ts'
import { findFlagFileReferences } from './references.ts'
import type { ServerContext } from './review.ts'
import { isFlagFileRead, resolveFileFlag } from './review.ts'
import { rules } from './rules/index.ts'
import { kubeconfigSchema } from './schema.ts'
import { readApiServer } from './server-of.ts'
import { variablesToPlaceholders } from './variables.ts'

/** How kube-apiserver is started, as far as it concerns auditing. */
export default defineAnalyzer<ServerContext>({
  id: 'kube-apiserver',
  title: 'API server',
  group: 'kubeadm.k8s.io',
  kinds: ['ClusterConfiguration'],
  detection: {
    words: ['kube-apiserver', 'ClusterConfiguration', 'clusters:', 'current-context', 'kubeAPIServer'],
    matchesContent: object => readApiServer(object) !== undefined || isKubeconfig(object),
    looksLike: () => false,
  },
  rules,
  read(object, context) {
    const model = object.memo(readServerContext) ?? readWebhook(object, context)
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
    references: findFlagFileReferences,
  },
  auditSetup: {
    versionFor: findServerVersion,
    readsAsPolicy: isPolicyFileOfServer,
    traceDestinations: buildAuditBackendSteps,
    isStrictFor: hasStrictAuditMode,
  },
})

/** A kubeconfig is only checked if a server names it. */
function readWebhook(object: KubernetesObject, { deployed }: CheckContext): ServerContext {
  const objects = deployed?.().objects ?? []
  const [server] = findServersUsingFile(object.uri, 'audit-webhook-config-file', objects)
  if (!server || !findWebhookKubeconfigs(server, objects).some(({ uri }) => uri === object.uri)) return NOTHING
  const usedBy = server.memo(readServerContext)
  const path = usedBy && resolveFileFlag(usedBy, 'audit-webhook-config-file')?.value
  if (
    !usedBy ||
    path === undefined ||
    canDifferFromText(object) ||
    hasPlaceholder(variablesToPlaceholders(object.document.text))
  )
    return NOTHING
  if (!isFlagFileRead(usedBy, 'audit-webhook-config-file')) return NOTHING
  return { ...NOTHING, webhook: { ...readKubeconfig(object), usedBy, folder: path.slice(0, path.lastIndexOf('/')) } }
}

const wrongTypesIn = (object: KubernetesObject): Finding[] =>
  findStructureProblems(object.root, Kubeconfig, kubeconfigSchema).flatMap(problem =>
    problem.type === 'Decode' ? wrongTypeFinding(object, problem, 'kubeconfig', kubeconfigSchema) : [],
  )

const NO_SERVER: ApiServer = { arguments: [], mounts: [], misread: [], incomplete: true, path: [], add: () => [] }
const NOTHING: ServerContext = { server: NO_SERVER, flags: readApiServerFlags([]) }
