/** The flags of an enabled backend that decide how many of its events are kept. */

import type { Minor } from '../../../kubernetes/version.ts'
import type { Versions } from '../../../objects/changes.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { findFlagDefinition } from '../model/flags.ts'
import { parseFlagValue } from '../model/parse-value.ts'
import { flagValueOrDefault, type ServerContext } from '../model/review.ts'

interface LossyFlag {
  /** The flag's name without the prefix of its backend. */
  option: string
  /** A value with a higher rank keeps more events. */
  rank(value: string | number | boolean): number
  /** The conditions on other options of the same backend, without which the flag has no effect. */
  needs?: readonly (readonly [option: string, isMet: (value: unknown) => boolean])[]
  /** What happens with a lower rank. */
  loss: string
}

const rankLimit: LossyFlag['rank'] = value => Number(value) || Number.POSITIVE_INFINITY
const rankInverse: LossyFlag['rank'] = value => -Number(value)

const IN_BATCHES = ['mode', (mode: unknown) => mode === 'batch'] as const
const IS_THROTTLED = ['batch-throttle-enable', Boolean] as const
const DELETED = 'Old events are deleted earlier'
const DROPPED = 'Events are dropped earlier under load'
const TRUNCATED = 'More events lose their request and response bodies'

const LOSSY_FLAGS: readonly LossyFlag[] = [
  { option: 'maxage', rank: rankLimit, loss: DELETED },
  { option: 'maxbackup', rank: rankLimit, loss: DELETED },
  // A size of 0 stands for 100 MB.
  { option: 'maxsize', rank: value => Number(value) || 100, needs: [['maxbackup', Boolean]], loss: DELETED },
  { option: 'format', rank: value => Number(value !== 'legacy'), loss: 'Events lose their bodies and annotations' },
  {
    option: 'mode',
    rank: value => ['batch', 'blocking', 'blocking-strict'].indexOf(String(value)),
    loss: 'More requests can succeed although their events are lost',
  },
  { option: 'batch-buffer-size', rank: Number, needs: [IN_BATCHES], loss: DROPPED },
  { option: 'batch-max-size', rank: Number, needs: [IN_BATCHES, IS_THROTTLED], loss: DROPPED },
  { option: 'batch-throttle-enable', rank: rankInverse, needs: [IN_BATCHES], loss: DROPPED },
  { option: 'batch-throttle-qps', rank: Number, needs: [IN_BATCHES, IS_THROTTLED], loss: DROPPED },
  { option: 'batch-throttle-burst', rank: Number, needs: [IN_BATCHES, IS_THROTTLED], loss: DROPPED },
  { option: 'truncate-enabled', rank: rankInverse, loss: TRUNCATED },
  { option: 'truncate-max-event-size', rank: Number, needs: [['truncate-enabled', Boolean]], loss: TRUNCATED },
]

/** `effect` is undefined if a template or a variable decides one of the values. */
interface FlagLoss {
  flag: string
  effect: string | undefined
}

/**
 * Finds the changed flags with which the backend with this prefix can lose events. Both sides get the defaults of one
 * version, so that an update of Kubernetes is not a change.
 */
export function findFlagLosses(prefix: string, servers: Versions<ServerContext>, version: Minor): FlagLoss[] {
  const readValue = (server: ServerContext, flag: string) => {
    const parsed = parseFlagValue(findFlagDefinition(flag)?.type ?? 'string', flagValueOrDefault(server, flag, version))
    return 'value' in parsed && !hasPlaceholder(String(parsed.value)) ? parsed.value : undefined
  }
  return LOSSY_FLAGS.flatMap(({ option, rank, needs = [], loss }): FlagLoss[] => {
    const flag = prefix + option
    const [oldText, newText] = [servers.before, servers.after].map(server => flagValueOrDefault(server, flag, version))
    const mayHaveEffect = needs.every(([neededOption, isMet]) => {
      const value = readValue(servers.after, prefix + neededOption)
      return value === undefined || isMet(value)
    })
    if (oldText === newText || !findFlagDefinition(flag) || !mayHaveEffect) return []
    const [oldValue, newValue] = [servers.before, servers.after].map(server => readValue(server, flag))
    if (oldValue === undefined || newValue === undefined) return [{ flag, effect: undefined }]
    return rank(newValue) < rank(oldValue) ? [{ flag, effect: `${loss}: ${oldText} before, ${newText} now.` }] : []
  })
}
