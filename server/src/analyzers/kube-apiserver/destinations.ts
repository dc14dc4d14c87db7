import { type Minor, NEWEST, OLDEST } from '../../kubernetes/version.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { atEntry } from '../../yaml/path.ts'
import { displayText, hasPlaceholder } from '../../yaml/placeholder.ts'
import type { ExplanationDraft, StepDraft } from '../contract/explanation.ts'
import { readKubeconfig } from './kubeconfig.ts'
import { findServersUsingFile, findWebhookKubeconfigs, readServerContext } from './named-files.ts'
import {
  findMountOfPath,
  findPathMistake,
  isBelowMountedFile,
  pathOnNode,
  resolveFileFlag,
  type ServerContext,
  STREAMS,
} from './review.ts'
import { findRemovedGates, validateAuditFlags } from './validate.ts'

/**
 * Builds trace steps that show where a logged request's events go, for each server that uses the policy. Servers in the
 * policy's own document take precedence.
 */
export function buildAuditBackendSteps(servers: readonly KubernetesObject[], answer: ExplanationDraft): StepDraft[] {
  if (answer.kind !== 'audit-policy' || answer.outcome.level === 'None') return []
  const policy = answer.object
  const serversInSameDocument = servers.filter(({ outer }) => outer === policy.outer)
  return findServersUsingFile(
    policy.uri,
    'audit-policy-file',
    serversInSameDocument.length > 0 ? serversInSameDocument : servers,
  ).flatMap(object => {
    const context = object.memo(readServerContext)
    return context
      ? stepsOf(context, webhookOf(object, servers), object.clusterVersion ?? OLDEST).map(step => ({ ...step, object }))
      : []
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

/**
 * Returns the flag or stray argument that prevents kube-apiserver from starting, if any. Values are validated with the
 * newest defaults, because every version's defaults are valid.
 */
function findFatalArgument(context: ServerContext, version: Minor): string | undefined {
  const { flags, server } = context
  const flagWithUnusablePath = ['audit-policy-file', 'audit-webhook-config-file', 'audit-log-path'].find(name => {
    if (name !== 'audit-log-path' && findPathMistake(flags.given.get(name)?.text ?? '')) return true
    const file = resolveFileFlag(context, name)
    if (!file || server.incomplete) return false
    const mount = findMountOfPath(file.value, context)
    if (file.value.endsWith('/') || (mount && isBelowMountedFile(file.value, mount))) return true
    // A static pod cannot mount a volume that needs the API. The log must be writable; input files must be mounted.
    return mount?.needsApi || mount?.source === 'none' || (name === 'audit-log-path' ? mount?.readOnly : !mount)
  })
  if (findRemovedGates(flags, version).length > 0) return '--feature-gates'
  const [unparsableFlag] = flags.bad
  if (unparsableFlag?.fault === 'word') return `argument: ${unparsableFlag.text}`
  const name = unparsableFlag?.name ?? validateAuditFlags(flags.given, NEWEST)[0]?.flag ?? flagWithUnusablePath
  return name && `--${name}`
}

/** Describes where the log file ends up: on the node, in a shared volume, or only in the container. */
function describeLogLocation(written: string, context: ServerContext): string {
  const log = resolveFileFlag(context, 'audit-log-path')?.value
  if (log === undefined) return written
  const mount = findMountOfPath(log, context)
  const path = mount && pathOnNode(log, mount)
  if (path) return `${path} on the node`
  if (mount?.isShared) return `${log}, in a volume that another container mounts`
  const isLost = mount ? mount.source === 'pod' : !context.server.incomplete
  return `${log} in the container${isLost ? ', and lost with the pod' : ''}`
}

/** Builds a trace step for each of a server's audit backends, or a step that says why nothing is written. */
function stepsOf(context: ServerContext, webhookUrl: string | undefined, version: Minor): StepDraft[] {
  const { flags, server } = context
  const steps: StepDraft[] = []
  const addStep = (name: string, label: string, reason: string, result: StepDraft['result'] = 'match') => {
    const path = flags.given.get(name)?.path ?? server.path
    steps.push({ role: 'rule', label, result, reason: displayText(reason), at: atEntry(path) })
  }
  const fatalArgument = findFatalArgument(context, version)
  if (fatalArgument !== undefined) {
    addStep(
      fatalArgument.slice(2),
      'audit log',
      `nothing is written: kube-apiserver does not start with this ${fatalArgument}`,
      'no-match',
    )
    return steps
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
