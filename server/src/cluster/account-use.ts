import type { KubernetesObject } from '../objects/object.ts'
import { readObjectMeta } from '../objects/object-meta.ts'
import { createReader, type StructReader } from '../objects/struct-reader.ts'
import type { Path } from '../yaml/path.ts'
import { canBecomeText } from '../yaml/placeholder.ts'
import { readPodTexts } from './read-containers.ts'
import { readPodSpec } from './read-pod-storage.ts'
import type { Workload } from './workload.ts'

/** A workload that runs as a service account, or a Secret that gets its token. */
export interface AccountUse {
  type: 'Workload' | 'Secret'
  object: KubernetesObject
  name: string
  /** The namespace of both the object and the service account. */
  namespace: string
  account: string
  /** Where the account is named, or would be. */
  path: Path
  /** false if the pods get no token of the account. */
  hasToken: boolean
  listImages(): string[]
}

const ACCOUNT_ANNOTATION = 'kubernetes.io/service-account.name'

/** Whether the text of a template names the account of a token Secret. */
export const mayHaveTokenSecret = (text: string): boolean => text.includes(ACCOUNT_ANNOTATION)

/**
 * Reads a Secret that gets the token of an account; undefined for other objects. The token controller fills it in
 * (pkg/controller/serviceaccount/tokens_controller.go).
 */
export function readTokenSecret(object: KubernetesObject): AccountUse | undefined {
  if (object.apiVersion !== 'v1' || object.kind !== 'Secret') return undefined
  const secret = createReader(object.root, object.path)
  if (!canBecomeText(secret.text('type'), 'kubernetes.io/service-account-token')) return undefined
  const metadata = readObjectMeta(secret)
  const account = metadata.annotations.get(ACCOUNT_ANNOTATION)
  if (!account) return undefined
  const path = [...metadata.path, 'annotations', ACCOUNT_ANNOTATION]
  const namespace = metadata.namespace || 'default'
  return { type: 'Secret', object, name: metadata.name, namespace, account, path, hasToken: true, listImages: () => [] }
}

function readWorkloadAccount(workload: Workload): AccountUse {
  const { object, name, namespace } = workload
  const spec = readPodSpec(workload)
  const account = spec.text('serviceAccountName') || spec.text('serviceAccount') || 'default'
  const path = [...spec.path, 'serviceAccountName']
  const listImages = () => readPodTexts(workload).containers.map(({ image }) => image)
  return { type: 'Workload', object, name, namespace, account, path, hasToken: mountsToken(spec), listImages }
}

function mountsToken(podSpec: StructReader): boolean {
  if (podSpec.bool('automountServiceAccountToken') !== false) return true
  return podSpec
    .items('volumes')
    .flatMap(({ node, path }) => createReader(node, path).struct('projected')?.items('sources') ?? [])
    .some(({ node, path }) => createReader(node, path).struct('serviceAccountToken') !== undefined)
}

/** Lists all uses of service accounts in a cluster, including duplicate workloads that a later definition replaces. */
export const listAccountUses = (cluster: {
  writtenWorkloads: readonly Workload[]
  tokenSecrets: readonly AccountUse[]
}): AccountUse[] => [...cluster.writtenWorkloads.map(readWorkloadAccount), ...cluster.tokenSecrets]
