import type { BucketPermission } from '../api/bucket-permission.ts'
import { listOr } from '../base/wording.ts'
import { suggestGate } from '../kubernetes/feature-gates.ts'
import { isDns1123Label } from '../kubernetes/names.ts'
import {
  describeNewerVersion,
  formatMinor,
  KNOWN_VERSIONS,
  NEWEST,
  parseVersionRange,
  versionProblem,
} from '../kubernetes/version.ts'
import { CommandError } from './command.ts'
import type { Terminal } from './terminal.ts'

/** Options of check, explain, permissions and reach. */
export const NAMESPACE_OPTION = { namespace: { type: 'string', short: 'n' } } as const

/** Options of check, explain and reach. */
export const CLUSTER_OPTIONS = {
  ...NAMESPACE_OPTION,
  'kubernetes-version': { type: 'string' },
  'feature-gates': { type: 'string', multiple: true },
} as const

/** Options of check and explain. */
export const BUCKET_OPTIONS = { 'bucket-permission': { type: 'string', multiple: true } } as const

export const NAMESPACE_HELP = `  --namespace NS, -n NS      The namespace of objects and requests without one, as for kubectl apply -n NS.
                             Default: the configured one, otherwise unknown.`

export const VERSION_HELP = `  --kubernetes-version V     The target Kubernetes version, ${KNOWN_VERSIONS}. Default: the
                             configured version, otherwise ${formatMinor(NEWEST)}.`

export const GATES_HELP = `  --feature-gates A=true,…   Feature gates that differ from the version's defaults.`

export const BUCKET_HELP = `  --bucket-permission K=V    Names of a label-permission webhook: annotation=, label=, group=, resources=A,B.
                             Can be repeated. Default: those of the SD-EWAN operator.`

/** Parses "annotation=NAME" and "resources=A,B", which can be repeated. */
export function parseBucketOption(texts: readonly string[] | undefined): Partial<BucketPermission> | undefined {
  if (texts === undefined) return undefined
  return Object.fromEntries(texts.map(bucketPair))
}

function bucketPair(text: string): [string, string | string[]] {
  const [, key = '', value = ''] = /^(annotation|label|group|resources)=(.+)$/.exec(text) ?? []
  if (value === '') {
    throw new CommandError(`--bucket-permission ${text}: use annotation=, label=, group= or resources= with a value.`)
  }
  return [key, key === 'resources' ? value.split(',').filter(resource => resource !== '') : value]
}

/** The text itself, if it is a supported version or range of versions. */
export function parseVersionOption(text: string | undefined): string | undefined {
  if (text === undefined || parseVersionRange(text)) return text
  throw new CommandError(versionProblem(text))
}

/** Says once for each version that is newer than the known ones which one is used instead. */
export function noteNewerVersions(versions: readonly (string | undefined)[], terminal: Terminal): void {
  for (const note of new Set(versions.flatMap(version => describeNewerVersion(version) ?? [])))
    terminal.err(`whichrule: ${note}`)
}

/** A single version, for a command that gives one answer. */
export function requireSingleVersion(text: string | undefined, command: string): string | undefined {
  const version = parseVersionOption(text)
  const range = version === undefined ? undefined : parseVersionRange(version)
  if (range && range.from !== range.to)
    throw new CommandError(`${command} needs a single version, not the range ${version}.`)
  return version
}

/** Parses "A=true,B=false", which can be repeated. */
export function parseFeatureGatesOption(texts: readonly string[] | undefined): Record<string, boolean> | undefined {
  if (texts === undefined) return undefined
  const pairs = texts.flatMap(text => text.split(',')).filter(pair => pair.trim() !== '')
  return Object.fromEntries(pairs.map(gatePair))
}

function gatePair(pair: string): [string, boolean] {
  const match = /^\s*([A-Za-z][A-Za-z0-9]*)=(true|false)\s*$/.exec(pair)
  if (!match?.[1]) throw new CommandError(`"${pair}" is not a feature gate. Use Name=true or Name=false.`)
  const suggestion = suggestGate(match[1])
  if (suggestion !== undefined) throw new CommandError(`unknown feature gate ${match[1]}. Did you mean ${suggestion}?`)
  return [match[1], match[2] === 'true']
}

/** The text itself, if it can be the name of a namespace. */
export function parseNamespaceOption(text: string | undefined): string | undefined {
  if (text === undefined || isDns1123Label(text)) return text
  throw new CommandError(`--namespace ${text}: this is not the name of a namespace, such as shop.`)
}

/** One of an option's values. */
export function parseChoiceOption<T extends string>(
  option: string,
  text: string | undefined,
  choices: readonly T[],
): T | undefined {
  if (text === undefined) return undefined
  const choice = choices.find(known => known === text)
  if (choice === undefined) throw new CommandError(`--${option} ${text}: use ${listOr(choices)}.`)
  return choice
}
