import { resolveVersionRange } from '../../kubernetes/version.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { atEntry } from '../../yaml/path.ts'
import { displayText, hasPlaceholder } from '../../yaml/placeholder.ts'
import type { ExplanationDraft, StepDraft } from '../contract/explanation.ts'
import type { Finding } from '../contract/finding.ts'
import { describeLogLocation } from './analysis/log-location.ts'
import { findServersUsingFile, findWebhookKubeconfigs, readServerContext } from './analysis/named-files.ts'
import { readKubeconfig } from './model/kubeconfig.ts'
import { type ServerContext, STREAMS } from './model/review.ts'
import { findStartErrors } from './rules/index.ts'

/**
 * Builds trace steps that show where a logged request's events go, for each server that uses the policy. Servers in the
 * policy's own document take precedence.
 */
export function buildAuditBackendSteps(
  servers: readonly KubernetesObject[],
  answer: ExplanationDraft,
  kubernetesVersion: string | undefined,
): StepDraft[] {
  if (answer.kind !== 'audit-policy' || answer.outcome.level === 'None') return []
  const policy = answer.object
  const serversInSameDocument = servers.filter(({ outer }) => outer === policy.outer)
  return findServersUsingFile(
    policy.uri,
    'audit-policy-file',
    serversInSameDocument.length > 0 ? serversInSameDocument : servers,
  ).flatMap(object => {
    const context = object.memo(readServerContext)
    if (!context) return []
    const [error] = findStartErrors(context, resolveVersionRange(kubernetesVersion, object).to)
    const steps = error ? [toStartErrorStep(error)] : stepsOf(context, webhookOf(object, servers))
    return steps.map(step => ({ ...step, object }))
  })
}

/** Whether a server rejects requests if it cannot write their RequestReceived event under this policy. */
export const hasStrictAuditMode = (uri: string, objects: readonly KubernetesObject[]): boolean =>
  findServersUsingFile(uri, 'audit-policy-file', objects).some(server =>
    ['audit-log-mode', 'audit-webhook-mode'].some(
      name => server.memo(readServerContext)?.flags.given.get(name)?.text === 'blocking-strict',
    ),
  )

/** The URL in the server's kubeconfig, without a password or token that it may contain. */
function webhookOf(server: KubernetesObject, objects: readonly KubernetesObject[]): string | undefined {
  const kubeconfigs = findWebhookKubeconfigs(server, objects).filter(({ uri }) =>
    findServersUsingFile(uri, 'audit-webhook-config-file', objects).includes(server),
  )
  const url =
    kubeconfigs.length === 1 && kubeconfigs[0] ? readKubeconfig(kubeconfigs[0]).cluster?.text('server') : undefined
  return url && displayText(url.replace(/\/\/[^/]*@/, '//').replace(/\?.*/, ''))
}

/** The step for an error of `check` that keeps a server from starting. Its `cause` also becomes a note of the answer. */
const toStartErrorStep = ({ message, at }: Finding): StepDraft => ({
  role: 'rule',
  label: 'audit log',
  result: 'no-match',
  reason: 'nothing is written',
  brief: 'kube-apiserver does not start',
  cause: message,
  at,
})

/** Builds a trace step for each of a server's audit backends, or a step that says that it has none. */
function stepsOf(context: ServerContext, webhookUrl: string | undefined): StepDraft[] {
  const { flags, server } = context
  const steps: StepDraft[] = []
  const addStep = (name: string, label: string, reason: string, result: StepDraft['result'] = 'match') => {
    const path = flags.given.get(name)?.path ?? server.path
    steps.push({ role: 'rule', label, result, reason: displayText(reason), at: atEntry(path) })
  }
  const log = flags.given.get('audit-log-path')
  if (log?.text)
    addStep(log.name, 'audit log', STREAMS.get(log.text) ?? `written to ${describeLogLocation(log.text, context)}`)
  const webhook = flags.given.get('audit-webhook-config-file')
  if (webhook && webhook.text !== '') {
    const mode = flags.given.get('audit-webhook-mode')?.text ?? 'batch'
    addStep(
      webhook.name,
      'audit webhook',
      `sent to ${webhookUrl || `the server in ${webhook.text}`}${formatModeSuffix(mode)}`,
    )
  }
  if (steps.length === 0 && !server.incomplete)
    addStep('audit-policy-file', 'audit log', 'nothing is written: --audit-log-path is missing', 'no-match')
  return steps
}

function formatModeSuffix(mode: string): string {
  if (hasPlaceholder(mode)) return ''
  return mode === 'batch' ? ', in batches' : ', before the request is answered'
}
