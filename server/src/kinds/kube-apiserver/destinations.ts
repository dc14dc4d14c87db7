import type { KubernetesObject } from '../../objects/object.ts'
import { legible } from '../../yaml/hole.ts'
import { atEntry } from '../../yaml/path.ts'
import type { PlacedExplanation, PlacedStep } from '../explanation.ts'
import { isKubeconfig, readKubeconfig } from './kubeconfig.ts'
import { reviewOf, serversUsing } from './named-files.ts'
import { fileOf, isSet, mountOf, pathOnNode, type ServerReview } from './review.ts'

/** Where the servers that use an audit policy write the events that it logs. */
export function destinationsOf(servers: readonly KubernetesObject[], answer: PlacedExplanation): PlacedStep[] {
  if (answer.kind !== 'audit-policy' || answer.outcome.level === 'None') return []
  const policy = answer.object
  const around = servers.filter(({ outer }) => outer === policy.outer)
  return serversUsing(policy.uri, 'audit-policy-file', around.length > 0 ? around : servers).flatMap(object => {
    const review = object.shared(reviewOf)
    return review ? stepsOf(review, webhookOf(object, servers)).map(step => ({ ...step, object })) : []
  })
}

/** The URL in the server's kubeconfig, without a password or token that it may contain. */
function webhookOf(server: KubernetesObject, objects: readonly KubernetesObject[]): string | undefined {
  const found = objects
    .filter(isKubeconfig)
    .filter(({ uri }) => serversUsing(uri, 'audit-webhook-config-file', objects).includes(server))
  const url = found.length === 1 && found[0] ? readKubeconfig(found[0]).cluster?.text('server') : undefined
  return url && legible(url.replace(/\/\/[^/]*@/, '//').replace(/\?.*/, ''))
}

function stepsOf(review: ServerReview, url: string | undefined): PlacedStep[] {
  const { flags, server } = review
  const steps: PlacedStep[] = []
  const add = (name: string, label: string, reason: string, result: PlacedStep['result'] = 'match') => {
    const path = flags.given.get(name)?.path ?? server.path
    steps.push({ role: 'rule', label, result, reason, at: atEntry(path) })
  }
  const log = fileOf(review, 'audit-log-path')
  if (log) {
    const mount = mountOf(log.value, review)
    const path = mount && pathOnNode(log.value, mount)
    if (path) add(log.name, 'audit log', `written to ${path} on the node`)
    else add(log.name, 'audit log', `written to ${log.value} in the container, and lost with the pod`)
  } else if (isSet(review, 'audit-log-path')) add('audit-log-path', 'audit log', 'written to standard output')
  const webhook = flags.given.get('audit-webhook-config-file')
  if (webhook && webhook.text !== '') {
    const mode = flags.given.get('audit-webhook-mode')?.text ?? 'batch'
    const how = mode === 'batch' ? 'in batches' : 'before the request is answered'
    add(webhook.name, 'audit webhook', `sent to ${url || `the server in ${webhook.text}`}, ${how}`)
  }
  if (steps.length === 0 && !server.partial)
    add('audit-policy-file', 'audit log', 'nothing is written: --audit-log-path is missing', 'no-match')
  return steps
}
