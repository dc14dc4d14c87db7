import { type Minor, minorOfVersion } from '../../../kubernetes/version.ts'

/** A flag of kube-apiserver. */
interface FlagDefinition {
  type: FlagType
  description: string
  default: string
  /** The default of versions before 1.36. */
  before136?: string
  /** The flag that replaces it. */
  replacedBy?: string
}

export type FlagType = 'string' | 'int' | 'bool' | 'float' | 'duration'

const flag = (type: FlagType, initial: string, description: string): FlagDefinition => ({
  type,
  default: initial,
  description,
})

/** The flags that both backends have, with their different defaults. */
const backend = (
  name: string,
  defaults: { mode: string; maxSize: string; maxWait: string; throttle: readonly string[] },
) => {
  const [enable = '', qps = '', burst = ''] = defaults.throttle
  return {
    [`${name}-mode`]: flag(
      'string',
      defaults.mode,
      'When events are written: "batch" collects them and drops new ones while its buffer is full, "blocking" makes each request wait, "blocking-strict" also rejects a request whose first event cannot be written. In both blocking modes, a slow webhook or disk slows down the whole cluster.',
    ),
    [`${name}-version`]: flag('string', 'audit.k8s.io/v1', 'The API version of the events.'),
    [`${name}-batch-buffer-size`]: flag('int', '10000', 'How many events wait to be written. In mode "batch" only.'),
    [`${name}-batch-max-size`]: flag('int', defaults.maxSize, 'The most events of a batch. In mode "batch" only.'),
    [`${name}-batch-max-wait`]: flag(
      'duration',
      defaults.maxWait,
      'How long a batch waits for more events. In mode "batch" only.',
    ),
    [`${name}-batch-throttle-enable`]: flag(
      'bool',
      enable,
      'Whether the number of batches per second is limited. In mode "batch" only.',
    ),
    [`${name}-batch-throttle-qps`]: flag('float', qps, 'The most batches per second, on average.'),
    [`${name}-batch-throttle-burst`]: flag('int', burst, 'The most batches at once, after a pause.'),
    [`${name}-truncate-enabled`]: flag(
      'bool',
      'false',
      'Whether events that are too large lose their objects, instead of being written whole.',
    ),
    [`${name}-truncate-max-event-size`]: flag('int', '102400', 'The largest event, in bytes, if they are truncated.'),
    [`${name}-truncate-max-batch-size`]: flag(
      'int',
      '10485760',
      'The largest batch, in bytes, if events are truncated.',
    ),
  }
}

const rotation = (before136: string, now: string, description: string): FlagDefinition => ({
  ...flag('int', now, description),
  before136,
})

const BACKOFF = flag('duration', '10s', 'How long the first retry waits after a failed request to the webhook.')

/** k8s.io/apiserver/pkg/server/options/audit.go, in all supported versions. */
export const AUDIT_FLAGS: Readonly<Record<string, FlagDefinition>> = {
  'audit-policy-file': flag('string', '', 'The audit policy. Without it, nothing is logged.'),
  'audit-log-path': flag('string', '', 'The file that events are written to. "-" is standard output.'),
  'audit-log-maxage': rotation('0', '366', 'How many days old log files are kept. 0: forever.'),
  'audit-log-maxbackup': rotation('0', '100', 'How many old log files are kept. 0: all.'),
  'audit-log-maxsize': rotation('0', '100', 'The size in megabytes at which a new log file is started.'),
  'audit-log-format': flag('string', 'json', 'One JSON object for each line, or one line of text ("legacy").'),
  'audit-log-compress': flag('bool', 'false', 'Whether old log files are compressed.'),
  ...backend('audit-log', { mode: 'blocking', maxSize: '1', maxWait: '0s', throttle: ['false', '0', '0'] }),
  'audit-webhook-config-file': flag('string', '', 'A kubeconfig file with the address that events are sent to.'),
  'audit-webhook-initial-backoff': BACKOFF,
  'audit-webhook-batch-initial-backoff': { ...BACKOFF, replacedBy: 'audit-webhook-initial-backoff' },
  ...backend('audit-webhook', { mode: 'batch', maxSize: '400', maxWait: '30s', throttle: ['true', '10', '15'] }),
}

export const findFlagDefinition = (name: string): FlagDefinition | undefined =>
  Object.hasOwn(AUDIT_FLAGS, name) ? AUDIT_FLAGS[name] : undefined

const NEW_DEFAULTS = minorOfVersion('1.36')

export const defaultOfFlag = ({ before136, default: now }: FlagDefinition, version: Minor): string =>
  version < NEW_DEFAULTS ? (before136 ?? now) : now
