import type { BucketPermission } from '../../api/bucket-permission.ts'
import type { CheckOptions } from '../../api/problem.ts'
import { describeIgnoredGates, suggestGate } from '../../kubernetes/feature-gates.ts'
import { isDns1123Label } from '../../kubernetes/names.ts'
import {
  describeNewerVersion,
  formatMinor,
  KNOWN_VERSIONS,
  NEWEST,
  parseVersionRange,
  resolveVersionRange,
  versionProblem,
} from '../../kubernetes/version.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { CommandError } from './command.ts'

export const NAMESPACE_OPTION = {
  namespace: { short: 'n', value: 'NS', description: 'The namespace for objects and requests that do not name one.' },
} as const

export const VERSION_OPTION = {
  'kubernetes-version': {
    value: 'V',
    description: `The Kubernetes version, ${KNOWN_VERSIONS}. Default: the version in .whichrule.yaml, or ${formatMinor(NEWEST)}.`,
  },
} as const

export const CLUSTER_OPTIONS = {
  ...NAMESPACE_OPTION,
  ...VERSION_OPTION,
  'feature-gates': { value: 'A=true,…', multiple: true, description: 'Feature gates that differ from the defaults.' },
} as const

export const BUCKET_OPTIONS = {
  'bucket-permission': {
    value: 'K=V',
    multiple: true,
    description:
      'For a webhook that limits writes by label, set the names that it uses: annotation=, label=, group= or resources=A,B. Default: the names of the SD-EWAN operator.',
  },
} as const

/** The first format is the default. */
export const formatOption = <const Format extends string>(choices: readonly Format[]) =>
  ({
    format: {
      short: 'o',
      alias: 'output',
      value: 'FORMAT',
      choices,
      description: `The output format, by default ${choices[0]}.`,
    },
  }) as const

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

/** The suffix of a distribution, as in v1.34.2-eks-1a2b3c and v1.34.2+k3s1. The end of a range is not a suffix. */
const VERSION_SUFFIX = /(?<=^v?1\.\d+(?:\.\d+)?)(?:\+.*|-(?!v\d)[a-z].*)$/

/** Validates a version or version range, and strips a distribution's suffix. */
export function parseVersionOption(text: string | undefined): string | undefined {
  const version = text?.replace(VERSION_SUFFIX, '')
  if (version === undefined || parseVersionRange(version)) return version
  throw new CommandError(versionProblem(text))
}

/** Warns once about each version that is newer than the supported versions, and each feature gate without effect. */
export function noteIgnoredOptions(options: readonly CheckOptions[], terminal: Terminal): void {
  const notes = options.flatMap(({ kubernetesVersion, featureGates = {} }) => [
    describeNewerVersion(kubernetesVersion) ?? [],
    describeIgnoredGates(featureGates, resolveVersionRange(kubernetesVersion)),
  ])
  for (const note of new Set(notes.flat())) terminal.err(`whichrule: ${note}`)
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

/** Returns the value of --namespace, or throws if it is not a valid name. */
export function parseNamespaceOption(text: string | undefined): string | undefined {
  if (text === undefined || isDns1123Label(text)) return text
  throw new CommandError(`--namespace ${text}: this is not the name of a namespace, such as shop.`)
}
