/** Finds the uses of a permission that the files show, and that a log does not contain. */

import { Cron } from 'croner'
import { readWorkloadAccount } from '../../../../cluster/account-use.ts'
import { groupOfApiVersion } from '../../../../cluster/pod-places.ts'
import type { Workload } from '../../../../cluster/workload.ts'
import { isBuiltInGroup, joinSubresource } from '../../../../kubernetes/resources.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import { readObjectMeta } from '../../../../objects/object-meta.ts'
import { createReader, structAt } from '../../../../objects/struct-reader.ts'
import type { LogSpan } from '../../../../request/document/log-summary.ts'
import { displayText, PLACEHOLDER } from '../../../../yaml/placeholder.ts'

/** The annotations with which Helm and Argo CD run an object at some step of an installation. */
const HOOK_ANNOTATIONS = ['helm.sh/hook', 'argocd.argoproj.io/hook']

/** A run that starts in the last minutes of a log may not have sent its requests yet. */
const RUN_TIME = 3_600_000

/** Something that runs as an account now and then. Its name and namespace can have placeholders. */
export interface RareTask {
  reason: string
  account: string
  namespace: string
}

export function toRareTask(workload: Workload, spans: readonly LogSpan[], isUnplaced: boolean): RareTask[] {
  const reason = describeRareTask(workload, spans)
  const namespace = (!isUnplaced && workload.metadata.namespace) || PLACEHOLDER
  return reason ? [{ reason, account: readWorkloadAccount(workload).account, namespace }] : []
}

/** A custom resource with a schedule and an account, such as a CronWorkflow. Its schedule is not evaluated. */
export function readScheduledResource(object: KubernetesObject): RareTask[] {
  const { apiVersion = '', kind, document } = object
  if (isBuiltInGroup(groupOfApiVersion(apiVersion)) || !/^\s+schedules?:/m.test(document.text)) return []
  const { name, namespace } = readObjectMeta(createReader(object.root, object.path))
  return Array.from(document.text.matchAll(/\bserviceAccountName: *["']?([\w.-]+)/g), ([, account = '']) => ({
    reason: displayText(`${kind} ${name} has the account, and may not have run in this period`),
    account,
    namespace: namespace || PLACEHOLDER,
  }))
}

/** Says why a workload may not have run in these periods, or returns undefined if it runs all the time or was due. */
function describeRareTask(workload: Workload, spans: readonly LogSpan[]): string | undefined {
  const { kind, name, metadata } = workload
  const title = displayText(`${kind} ${name || metadata.generateName}`)
  if (kind === 'CronJob')
    return isDue(workload, spans) ? undefined : `${title} can have the account, and may not have run in this period`
  if (HOOK_ANNOTATIONS.some(key => metadata.annotations.has(key)))
    return `the hook ${title} can have the account, and only runs at some steps of an installation`
  return kind === 'Job' ? `${title} can have the account, and may not have run in this period` : undefined
}

/** Without a time zone, kube-controller-manager takes its own, which is UTC on nearly all control planes. */
function isDue({ object }: Workload, spans: readonly LogSpan[]): boolean {
  const spec = structAt(createReader(object.root, object.path), 'spec')
  if (spec.bool('suspend') === true) return false
  try {
    const schedule = new Cron(spec.text('schedule'), { timezone: spec.text('timeZone') || 'UTC', mode: '5-part' })
    return spans.some(({ first, last }) => Number(schedule.nextRun(new Date(first)) ?? Infinity) + RUN_TIME <= last)
  } catch {
    // A schedule that a template fills in, or one such as "@every 5h", has no known times.
    return false
  }
}

/** A call of the authorizer in an admission policy or a webhook's condition. A list is undefined if an expression gives it. */
export interface AdmissionCheck {
  /** The name of its file. */
  place: string
  verbs: readonly string[] | undefined
  resources: readonly string[] | undefined
  /** It is instead the resourceAttributes of a proxy, whose review has an event. Its resource has the subresource. */
  isReview?: true
}

/** The calls are searched in the text, so that those in templates count too. */
export function readAdmissionCheck(place: string, text: string): AdmissionCheck[] {
  if (!text.includes('authorizer.') || !text.includes('admissionregistration.k8s.io'))
    return readProxyChecks(place, text)
  const listArguments = (method: string) => {
    const calls = Array.from(
      text.matchAll(new RegExp(String.raw`\.${method}\(\s*(?:\\?["']+([\w.-]+)\\?["']+\s*\))?`, 'g')),
      ([, name]) => name,
    )
    return calls.length > 0 && calls.every(name => name !== undefined) ? calls : undefined
  }
  return [
    ...readProxyChecks(place, text),
    {
      place,
      verbs: listArguments('check'),
      resources: text.includes('requestResource') ? undefined : listArguments('resource'),
    },
  ]
}

/** Without a verb, kube-rbac-proxy takes that of the HTTP method. */
const PROXY_VERBS = ['get', 'create', 'update', 'patch', 'delete']

/** The configuration is usually a text in a ConfigMap or Secret, and can be escaped JSON. */
const readProxyChecks = (place: string, text: string): AdmissionCheck[] =>
  text
    .split('resourceAttributes')
    .slice(1)
    .flatMap(rest => {
      const [fields = ''] = rest.slice(0, 500).split('\n---', 1)
      const read = (key: string) => new RegExp(String.raw`\b${key}[\\"']*: *[\\"']*([\w.-]+)`).exec(fields)?.[1]
      const [resource, subresource = '', verb] = ['resource', 'subresource', 'verb'].map(read)
      if (!resource) return []
      return {
        place,
        verbs: verb ? [verb] : PROXY_VERBS,
        resources: [joinSubresource(resource, subresource)],
        isReview: true,
      }
    })
