import { listOr } from '../../../base/wording.ts'
import { type Minor, minorOfVersion } from '../../../kubernetes/version.ts'
import type { Path } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { defaultOfFlag, findFlagDefinition } from '../model/flags.ts'
import { parseFlagValue } from '../model/parse-value.ts'
import type { Flags, GivenFlag } from '../model/read-flags.ts'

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
  const settings = createSettings(given, version)
  return [
    ...(settings.text('audit-log-path') === '' ? [] : validateLogBackend(settings)),
    ...(settings.text('audit-webhook-config-file') === '' ? [] : validateBackend(settings, 'webhook')),
  ]
}

type Backend = 'log' | 'webhook'

/** Reads the effective value of a flag: the given value, or else the default. */
interface Settings {
  text(flag: string): string
  /** Like `text`, but keeps the spelling of a given value. */
  writtenText(flag: string): string
  /** NaN for a templated value, so that no comparison rejects it. */
  number(flag: string): number
  isEnabled(flag: string): boolean
}

/** Creates typed accessors for flag values, with the version's defaults as a fallback. A templated number is NaN. */
function createSettings(explicitFlags: ReadonlyMap<string, GivenFlag>, version: Minor): Settings {
  const settingOf = (flag: string) => {
    const definition = findFlagDefinition(flag)
    const givenValue = explicitFlags.get(flag)?.value
    if (givenValue !== undefined || !definition) return givenValue
    const parsedDefault = parseFlagValue(definition.type, defaultOfFlag(definition, version))
    return 'value' in parsedDefault ? parsedDefault.value : undefined
  }
  const text = (flag: string) => String(settingOf(flag) ?? '')
  return {
    text,
    writtenText: flag => explicitFlags.get(flag)?.text ?? text(flag),
    number: flag => (hasPlaceholder(text(flag)) ? Number.NaN : Number(settingOf(flag))),
    isEnabled: flag => settingOf(flag) === true,
  }
}

function validateLogBackend(settings: Settings): Rejection[] {
  const format = settings.text('audit-log-format')
  const rotationFlags = ['audit-log-maxage', 'audit-log-maxbackup', 'audit-log-maxsize']
  return [
    ...validateBackend(settings, 'log'),
    ...oneOf('audit-log-format', format, FORMATS, `invalid audit log format ${format}, allowed formats are`),
    ...rotationFlags.flatMap(flag => requireNotNegative(settings, flag)),
  ]
}

/** Validates the options that both backends have. */
function validateBackend(settings: Settings, backend: Backend): Rejection[] {
  const prefix = `audit-${backend}`
  const mode = settings.text(`${prefix}-mode`)
  return [
    ...oneOf(`${prefix}-mode`, mode, MODES, `invalid audit ${backend} mode ${mode}, allowed modes are`),
    ...(mode === 'batch' ? validateBatching(settings, backend) : []),
    ...validateTruncation(settings, backend),
    ...apiVersion(`${prefix}-version`, settings.text(`${prefix}-version`)),
  ]
}

/** Returns only the first error in the batch options. */
function validateBatching(settings: Settings, backend: Backend): Rejection[] {
  const prefix = `audit-${backend}-batch`
  const check = (option: string, label: string) =>
    requirePositive(settings, `${prefix}-${option}`, `batch ${backend} ${label}`)
  const rejections = [...check('buffer-size', 'buffer size'), ...check('max-size', 'max batch size')]
  if (settings.isEnabled(`${prefix}-throttle-enable`))
    rejections.push(...check('throttle-qps', 'throttle QPS'), ...check('throttle-burst', 'throttle burst'))
  return rejections.slice(0, 1)
}

/** Checks that the maximum event size is positive, and that such an event fits into a batch. */
function validateTruncation(settings: Settings, backend: Backend): Rejection[] {
  const eventFlag = `audit-${backend}-truncate-max-event-size`
  const batchFlag = `audit-${backend}-truncate-max-batch-size`
  const eventRejections = requirePositive(settings, eventFlag, `truncate ${backend} max event size`)
  if (eventRejections.length > 0) return eventRejections
  const isBatchTooSmall = settings.number(batchFlag) < settings.number(eventFlag)
  if (!isBatchTooSmall) return []
  const errorStart = `invalid audit truncate ${backend} max batch size ${settings.text(batchFlag)}`
  const eventSize = settings.writtenText(eventFlag)
  const problem = `must be at least --${eventFlag} (${eventSize})`
  return [rejection(batchFlag, problem, `${errorStart}, must be greater than max event size (${eventSize})`)]
}

function requirePositive(settings: Settings, flag: string, label: string): Rejection[] {
  const isTooSmall = settings.number(flag) <= 0
  if (!isTooSmall) return []
  const error = `invalid audit ${label} ${settings.text(flag)}, must be a positive number`
  return [rejection(flag, 'must be greater than 0', error)]
}

function requireNotNegative(settings: Settings, flag: string): Rejection[] {
  const isNegative = settings.number(flag) < 0
  if (!isNegative) return []
  return [rejection(flag, 'cannot be negative', `--${flag} ${settings.text(flag)} can't be a negative number`)]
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
