import { listOr } from '../../base/wording.ts'
import { type Minor, minorOfVersion } from '../../kubernetes/version.ts'
import type { Path } from '../../yaml/path.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { defaultOfFlag, findFlagDefinition } from './flags.ts'
import { parseFlagValue } from './parse-value.ts'
import type { Flags, GivenFlag } from './read-flags.ts'

/** A value with which kube-apiserver does not start. */
export interface Rejection {
  /** The flag whose value is rejected. The value can be the default. */
  flag: string
  /** What is wrong, after the name of the flag. */
  problem: string
  /** What kube-apiserver prints. */
  error: string
}

const MODES = ['batch', 'blocking', 'blocking-strict']
const FORMATS = ['legacy', 'json']
const VERSION = 'audit.k8s.io/v1'

/** AuditOptions.Validate (k8s.io/apiserver/pkg/server/options/audit.go), with its errors in the same order. */
export function validateAuditFlags(given: ReadonlyMap<string, GivenFlag>, version: Minor): Rejection[] {
  const settingOf = (name: string) => {
    const definition = findFlagDefinition(name)
    const givenValue = given.get(name)?.value
    if (givenValue !== undefined || !definition) return givenValue
    const initial = parseFlagValue(definition.type, defaultOfFlag(definition, version))
    return 'value' in initial ? initial.value : undefined
  }
  const text = (name: string) => String(settingOf(name) ?? '')
  const number = (name: string) => (hasPlaceholder(text(name)) ? Number.NaN : Number(settingOf(name)))

  const errorsOf = (backend: 'log' | 'webhook'): Rejection[] => {
    const prefix = `audit-${backend}`
    const positive = (option: string, words: string): Rejection[] => {
      const flag = `${prefix}-${option}`
      if (!(number(flag) <= 0)) return []
      return [
        rejection(flag, 'must be greater than 0', `invalid audit ${words} ${text(flag)}, must be a positive number`),
      ]
    }
    const mode = text(`${prefix}-mode`)
    const isThrottled = settingOf(`${prefix}-batch-throttle-enable`) === true
    const batch = [
      ...positive('batch-buffer-size', `batch ${backend} buffer size`),
      ...positive('batch-max-size', `batch ${backend} max batch size`),
      ...(isThrottled ? positive('batch-throttle-qps', `batch ${backend} throttle QPS`) : []),
      ...(isThrottled ? positive('batch-throttle-burst', `batch ${backend} throttle burst`) : []),
    ]
    return [
      ...oneOf(`${prefix}-mode`, mode, MODES, `invalid audit ${backend} mode ${mode}, allowed modes are`),
      ...(mode === 'batch' ? batch.slice(0, 1) : []),
      ...truncation(prefix, positive('truncate-max-event-size', `truncate ${backend} max event size`)),
      ...apiVersion(`${prefix}-version`, text(`${prefix}-version`)),
    ]
  }

  const truncation = (prefix: string, event: readonly Rejection[]): readonly Rejection[] => {
    const [flag, largest] = [`${prefix}-truncate-max-batch-size`, `${prefix}-truncate-max-event-size`]
    if (event.length > 0 || !(number(flag) < number(largest))) return event
    const words = `invalid audit truncate ${prefix.slice('audit-'.length)} max batch size ${text(flag)}`
    const size = given.get(largest)?.text ?? text(largest)
    const problem = `must be at least --${largest} (${size})`
    return [rejection(flag, problem, `${words}, must be greater than max event size (${size})`)]
  }

  const notNegative = (flag: string): Rejection[] =>
    number(flag) < 0
      ? [rejection(flag, 'cannot be negative', `--${flag} ${text(flag)} can't be a negative number`)]
      : []

  const format = text('audit-log-format')
  const log = () => [
    ...errorsOf('log'),
    ...oneOf('audit-log-format', format, FORMATS, `invalid audit log format ${format}, allowed formats are`),
    ...['audit-log-maxage', 'audit-log-maxbackup', 'audit-log-maxsize'].flatMap(notNegative),
  ]
  return [
    ...(text('audit-log-path') === '' ? [] : log()),
    ...(text('audit-webhook-config-file') === '' ? [] : errorsOf('webhook')),
  ]
}

const rejection = (flag: string, problem: string, error: string): Rejection => ({ flag, problem, error })

function oneOf(flag: string, value: string, words: readonly string[], error: string): Rejection[] {
  if (words.includes(value) || hasPlaceholder(value)) return []
  return [rejection(flag, `must be ${listOr(words)}`, `${error} "${words.join(',')}"`)]
}

function apiVersion(flag: string, value: string): Rejection[] {
  if (value === VERSION || hasPlaceholder(value)) return []
  const isTwo = value.split('/').length <= 2
  const error = isTwo
    ? `invalid group version, allowed versions are ["${VERSION}"]`
    : `unexpected GroupVersion string: ${value}`
  return [rejection(flag, `must be ${VERSION}`, error)]
}

/** Feature gates of auditing, with the oldest version that was seen to reject each. */
const REMOVED_GATES = new Map([
  ['DynamicAuditing', minorOfVersion('1.24')],
  ['AdvancedAuditing', minorOfVersion('1.29')],
])

export const findRemovedGates = ({ gates }: Flags, version: Minor): [name: string, path: Path][] =>
  [...gates].filter(([name]) => version >= (REMOVED_GATES.get(name) ?? Number.POSITIVE_INFINITY))
