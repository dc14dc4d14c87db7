import type { Minor } from '../../../kubernetes/version.ts'
import { type StoredDriver, tokenLifetimeSeconds } from '../model/served.ts'
import type { MountFacts } from './facts.ts'

/** For each audience, how many seconds its token is valid. */
export type Tokens = ReadonlyMap<string, number>

export interface PublishKey {
  key: string
  value: string | Tokens
  from: 'attributes' | 'pod-info' | 'tokens' | 'secret'
  /** The value that the pod or volume has for the same key, and that is overwritten. */
  replaces?: string
}

/** The two maps that NodePublishVolume gets. */
export interface PublishParameters {
  volumeContext: PublishKey[]
  secrets: PublishKey[]
  /** undefined: the driver gets none. */
  tokens: { tokens: Tokens; way: 'volume_context' | 'secrets'; why: TokenTransport } | undefined
}

/** Why the tokens are passed in secrets or in volume_context. */
export type TokenTransport = 'in-secrets' | 'unset' | 'off' | 'old-kubelet'

/** The prefix of the keys that the kubelet sets. */
export const OWN_KEYS = 'csi.storage.k8s.io/'
export const TOKENS_KEY = `${OWN_KEYS}serviceAccount.tokens`
export const POD_INFO_KEYS: readonly string[] = [
  'pod.name',
  'pod.namespace',
  'pod.uid',
  'serviceAccount.name',
  'ephemeral',
].map(key => OWN_KEYS + key)

/** The first kubelet that reads serviceAccountTokenInSecrets; it does not check the feature gate. */
const READS_IN_SECRETS: Minor = 35

/**
 * Builds volume_context and secrets for NodePublishVolume. Pod info and tokens overwrite the volume's own keys
 * (csi_mounter.go, csi_block.go).
 */
export function buildPublishParameters(driver: StoredDriver | undefined, facts: MountFacts): PublishParameters {
  const { volume } = facts
  const context = new Map<string, PublishKey>()
  const secrets = new Map<string, PublishKey>()
  for (const [key, value] of volume.attributes) context.set(key, { key, value, from: 'attributes' })
  for (const [key, value] of volume.secret?.data ?? []) secrets.set(key, { key, value, from: 'secret' })
  if (driver?.podInfoOnMount) for (const [key, value] of podInfo(facts)) put(context, { key, value, from: 'pod-info' })
  const tokens = tokensOf(driver, facts)
  if (tokens) {
    const publishKey: PublishKey = { key: TOKENS_KEY, value: tokens.tokens, from: 'tokens' }
    put(tokens.way === 'secrets' ? secrets : context, publishKey)
  }
  return { volumeContext: [...context.values()], secrets: [...secrets.values()], tokens }
}

function put(map: Map<string, PublishKey>, publishKey: PublishKey): void {
  const before = map.get(publishKey.key)?.value
  map.set(publishKey.key, typeof before === 'string' ? { ...publishKey, replaces: before } : publishKey)
}

const podInfo = ({ pod, volume }: MountFacts): [string, string][] => [
  [`${OWN_KEYS}pod.name`, pod.name],
  [`${OWN_KEYS}pod.namespace`, pod.namespace],
  [`${OWN_KEYS}pod.uid`, pod.uid ?? '<pod UID>'],
  [`${OWN_KEYS}serviceAccount.name`, pod.serviceAccountName],
  [`${OWN_KEYS}ephemeral`, String(volume.inline)],
]

function tokensOf(driver: StoredDriver | undefined, { volume, versions }: MountFacts): PublishParameters['tokens'] {
  if (!driver || driver.tokenRequests.length === 0 || volume.isBlock) return undefined
  const { serviceAccountTokenInSecrets: value } = driver
  const tokens = new Map(driver.tokenRequests.map(request => [request.audience, tokenLifetimeSeconds(request)]))
  if (value === true && versions.kubelet >= READS_IN_SECRETS) return { tokens, way: 'secrets', why: 'in-secrets' }
  if (value === true) return { tokens, way: 'volume_context', why: 'old-kubelet' }
  return { tokens, way: 'volume_context', why: value === false ? 'off' : 'unset' }
}
