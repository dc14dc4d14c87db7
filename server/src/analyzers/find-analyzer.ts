import { hasEscapedLetter } from '../base/escaped-letter.ts'
import { INPUT_LIMITS } from '../base/limits.ts'
import { memoizeByObject } from '../base/memoize.ts'
import { prefilter } from '../base/prefilter.ts'
import { hasUnknownVersion } from '../cluster/network-policy-kinds.ts'
import { findNearestWord } from '../kubernetes/nearest.ts'
import { isBuiltInGroup, isExtraGroup } from '../kubernetes/resources.ts'
import type { KubernetesObject } from '../objects/object.ts'
import { fieldOf } from '../yaml/fields.ts'
import type { Analyzer, CustomKinds } from './analyzer.ts'
import type { CheckContext } from './context.ts'
import { HOST_PLACES } from './hosts.ts'

/** What the detection of objects depends on, in addition to the objects. */
export type DetectionSettings = Pick<CheckContext, 'bucketPermission'>

/**
 * The kind of an object, by its apiVersion and kind, even if they are misspelled, or omitted but clear from its fields.
 * undefined: not a supported object, so it is ignored.
 */
export function findAnalyzer(
  object: KubernetesObject,
  analyzers: readonly Analyzer[],
  settings: DetectionSettings = {},
): Analyzer | undefined {
  if (hasUnknownVersion(object)) return undefined
  return analyzers.find(analyzer => isOf(object, analyzer, settings))
}

/** Kinds with embedded objects that can omit apiVersion and kind. */
const HOSTS = HOST_PLACES.flatMap(({ kind, implied }) => (kind !== undefined && implied ? [kind] : []))

/** In a schema, the value of this key is a mapping. In a string, quotes can be escaped. */
const API_VERSION = /\bapiVersion\\*["']?\s*:\s*\\*["']?(?:(?:[\w.-]{1,253}\/)?v\d|\{\{|\$)/

/** Dashboards and OpenAPI documents have the same words as manifests. Only a small manifest can lack an apiVersion. */
export const isLargeWithoutObjects = (text: string): boolean =>
  text.length > INPUT_LIMITS.smallFileBytes && !API_VERSION.test(text)

/** false if no object in the text can be supported. It saves parsing in files with many documents. */
export const mayContainSupportedObject = prefilter(
  (...search: Parameters<typeof hasWordsOfSupportedObject>) =>
    hasWordsOfSupportedObject(...search) || hasEscapedLetter(search[0]),
)

/** Whether a text has a group, kind or field of a supported object. For text that cannot be parsed, this is a heuristic. */
export function hasWordsOfSupportedObject(
  text: string,
  analyzers: readonly Analyzer[],
  settings: DetectionSettings = {},
): boolean {
  return (
    patternsOf(analyzers).some(pattern => pattern.test(text)) ||
    analyzers.some(
      ({ detection: { furtherGroup } }) => furtherGroup !== undefined && text.includes(furtherGroup(settings)),
    )
  )
}

/** One pattern for all words reads a text once, and not once for each word. */
const patternsOf = memoizeByObject((analyzers: readonly Analyzer[]): RegExp[] => {
  const kindsOfOtherGroups = analyzers.flatMap(({ detection: { builtInKinds = [] } }) =>
    builtInKinds.flatMap(({ kinds }) => kinds),
  )
  const words = analyzers.flatMap(({ group, kinds, storage, detection }) => [
    group,
    ...(storage ? kinds : []),
    ...detection.words,
  ])
  const anyWord = [...HOSTS, ...words, ...kindsOfOtherGroups].map(word => word.replace(/\W/g, '\\$&')).join('|')
  // Another case only counts after "kind", because most workloads have a serviceAccountName.
  const afterKind = kindsOfOtherGroups.map(kind => new RegExp(`kind["']?: *["']?${kind}`, 'i'))
  return [new RegExp(anyWord), ...afterKind]
})

function isOf(object: KubernetesObject, analyzer: Analyzer, settings: DetectionSettings): boolean {
  if (analyzer.detection.matchesContent) return analyzer.detection.matchesContent(object)
  const { apiVersion, root } = object
  const named = object.kind !== undefined && analyzer.kinds.includes(object.kind)
  if (
    isOfOtherGroup(object, analyzer) ||
    analyzer.detection.customKinds?.some(customKinds => isCustom(object, customKinds))
  )
    return true
  if (apiVersion === undefined) return (object.kind === undefined || named) && analyzer.detection.looksLike(root)
  const group = groupOf(apiVersion)
  if (analyzer.detection.furtherGroup?.(settings) === group) return object.kind !== undefined
  if (group === analyzer.group || apiVersion === analyzer.group) {
    return named || isMisspelt(object.kind, analyzer.kinds) || analyzer.detection.looksLike(root)
  }
  return (
    named &&
    isWrongGroup(group, analyzer.group) &&
    (isUnserved(apiVersion, group, analyzer) || analyzer.detection.looksLike(root))
  )
}

const groupOf = (apiVersion: string): string => apiVersion.slice(0, Math.max(apiVersion.indexOf('/'), 0))

/** In a wrong group, it is only supported if that can be reported. */
function isCustom({ apiVersion, kind = '' }: KubernetesObject, { group, kinds, apiVersions }: CustomKinds): boolean {
  if (apiVersion === undefined || !kinds.includes(kind)) return false
  return groupOf(apiVersion) === group || (apiVersions !== undefined && isWrongGroup(groupOf(apiVersion), group))
}

/** One of the `builtInKinds`, in any case, unless its group can have a custom resource with that name. */
function isOfOtherGroup(
  { apiVersion, kind: written, root }: KubernetesObject,
  { detection, group: analyzerGroup }: Analyzer,
): boolean {
  if (!detection.builtInKinds?.some(({ kinds }) => kinds.some(name => name.toLowerCase() === written?.toLowerCase())))
    return false
  // Without metadata it can be a subject.
  if (apiVersion === undefined) return fieldOf(root, 'metadata') !== undefined
  const group = groupOf(apiVersion)
  return group === 'core' || isBuiltInGroup(group) || findNearestWord(group, [analyzerGroup]) !== undefined
}

/**
 * kubectl does not find this kind in this group, regardless of the rest of the object. Kinds that are only read from files
 * have common names ("Policy"), which other programs also use.
 */
const isUnserved = (apiVersion: string, group: string, { storage, group: right }: Analyzer): boolean =>
  storage !== undefined &&
  (group === '' ? apiVersion === 'v1' : isBuiltInGroup(group) || findNearestWord(group, [right]) !== undefined)

/** "policy" for Policy, or no kind. */
const isMisspelt = (written: string | undefined, kinds: readonly string[]): boolean =>
  written === undefined || findNearestWord(written, kinds) !== undefined

/** A built-in group, or almost the right one. Otherwise it is a third-party kind with the same name. */
const isWrongGroup = (group: string, right: string): boolean =>
  isBuiltInGroup(group) ||
  findNearestWord(group, [right]) !== undefined ||
  (group.endsWith('.k8s.io') && !isExtraGroup(group))
