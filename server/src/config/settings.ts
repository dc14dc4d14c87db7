import type { BucketPermission } from '../api/bucket-permission.ts'
import type { Preset } from '../api/problem.ts'
import { INPUT_LIMITS } from '../base/limits.ts'
import { suggestGate } from '../kubernetes/feature-gates.ts'
import { isDns1123Label } from '../kubernetes/names.ts'
import { describeNewerVersion, KNOWN_VERSIONS, parseVersionRange, versionProblem } from '../kubernetes/version.ts'
import { mainRequest, parseRequest } from '../request/parse-request.ts'
import { describeUnknownPreset, isPreset } from '../rules/presets.ts'
import { describeFixedSeverity, hasFixedSeverity } from '../rules/severity.ts'
import { deref, type Field, fieldsOf } from '../yaml/fields.ts'
import { type Config, RULE_SETTINGS, type RuleSetting } from './config.ts'
import { readExpectSetting } from './expectations.ts'
import { isGlobTooLarge } from './glob.ts'
import { readTextSettings } from './read-texts.ts'
import { invalidSetting, type Located, type SettingContext, unknownKeyFinding } from './reading.ts'
import { readTargetSetting } from './targets.ts'

/** One key of the configuration: its description, and how its value is read. */
export interface Setting<T> {
  description: string
  read(value: Located, reading: SettingContext): T | undefined
}

export const SOURCE_EXAMPLE = 'HelmRelease shop/ledger'

export const settings: { [K in keyof Config]-?: Setting<NonNullable<Config[K]>> } = {
  kubernetesVersion: {
    description: `The Kubernetes version, ${KNOWN_VERSIONS}, or a range such as "1.33-1.36". With a range, a problem is reported if it occurs in any of those versions. Default: the newest.`,
    read: readVersion,
  },
  featureGates: {
    description: 'Feature gates that differ from the defaults of the Kubernetes version.',
    read: (value, reading) => readMap(value, reading, readGate),
  },
  namespace: {
    description:
      'The namespace that these files are applied to, as with "kubectl apply -n". Objects without metadata.namespace are placed in it. Default: unknown.',
    read: readNamespace,
  },
  presets: {
    description:
      'The sets of rules to enable in addition to "recommended". "security" finds valid but risky configuration, and "tidy" finds configuration that has no effect.',
    read: readPresets,
  },
  rules: {
    description:
      'The severity for a rule id, or "off". Setting a severity enables the rule, even if its preset is not enabled.',
    read: (value, reading) => readMap(value, reading, readRule),
  },
  bucketPermission: {
    description:
      'Describes an admission webhook that limits writes by label. Set the role annotation and the object label that it reads, and the API group and resources that it checks. Default: the names that the SD-EWAN operator of Akraino ICN uses.',
    read: (value, reading) => readTextSettings<BucketPermission>(value, reading, BUCKET_EXAMPLES),
  },
  targets: {
    description:
      'The targets to check, by name. A target is a kustomization, a Helm chart with values, or a kubectl context. Whichrule uses these targets instead of searching for kustomizations and charts. "whichrule diff" still also compares the ones that you do not list. Paths are relative to the folder of this file.',
    read: (value, reading) => readMap(value, reading, (_, setting) => readTargetSetting(setting, reading)),
  },
  expect: {
    description:
      'Tests for your policies. Each item is a request with its expected answer, such as "shop/web -> shop/db 5432 => allowed". A different answer is reported as an error. If you have several environments, such as overlays for dev and prod, the answer must hold in each. To test only one target, put "expect" under that target.',
    read: readExpectSetting,
  },
  operations: {
    description:
      'Additional operations for "whichrule coverage" and "Show Audit Coverage" to list. Each key is a title, and its value is a request or a list of requests.',
    read: (value, reading) => readMap(value, reading, (_, setting) => readRequests(setting, reading)),
  },
  ignore: {
    description:
      'Globs for files that are not checked, relative to the folder of this file. * and ? match within a file or folder name, ** matches any number of folders, and {a,b} matches a or b. A folder includes everything in it, and a pattern without "/" matches at any depth.',
    read: readIgnore,
  },
  assumeEmpty: {
    description: `Remote charts and other sources that cannot be downloaded, and that you trust to add no roles, bindings, policies or pods. Name each as "whichrule targets" prints it, such as "${SOURCE_EXAMPLE}". Whichrule then treats the source as empty and says so, instead of reporting that an answer depends on it.`,
    read: readSourceNames,
  },
}

const BUCKET_EXAMPLES = {
  annotation: 'sdewan-bucket-type-permission',
  label: 'sdewan-bucket-type',
  group: 'batch.sdewan.akraino.org',
  resources: ['mwan3rules', 'mwan3policies'],
}

/** The value is used as written: YAML reads an unquoted 1.30 as the number 1.3. */
function readVersion(value: Located, { report }: SettingContext): string | undefined {
  const text = value.node.type === 'scalar' ? value.node.text : undefined
  if (text === undefined || !parseVersionRange(text)) {
    report(invalidSetting(value, versionProblem(text)))
    return undefined
  }
  const message = describeNewerVersion(text)
  if (message) report({ rule: 'config/newer-version', message, path: value.path, span: value.node })
  return text
}

function readNamespace(value: Located, { report }: SettingContext): string | undefined {
  const text = value.node.type === 'scalar' ? value.node.text : ''
  if (isDns1123Label(text)) return text
  report(invalidSetting(value, 'This must be the name of a namespace, such as shop.'))
  return undefined
}

function readMap<T>(
  value: Located,
  context: SettingContext,
  readEntry: (field: Field, value: Located, context: SettingContext) => T | undefined,
): Record<string, T> | undefined {
  if (value.node.type !== 'mapping') {
    context.report(invalidSetting(value, 'This must be a mapping with one "name: value" per line.'))
    return undefined
  }
  const entries = fieldsOf(value.node).all.flatMap(field => {
    const node = deref(field.value)
    const entryValue = node && readEntry(field, { node, path: [...value.path, field.key] }, context)
    return entryValue === undefined ? [] : [[field.key, entryValue] as const]
  })
  return Object.fromEntries(entries)
}

function readGate(field: Field, value: Located, { report }: SettingContext): boolean | undefined {
  const suggestion = suggestGate(field.key)
  if (suggestion !== undefined) {
    const key = { text: field.key, path: value.path, span: field.entry.key }
    report(unknownKeyFinding(key, [suggestion], 'feature gate'))
    return undefined
  }
  if (value.node.type === 'scalar' && typeof value.node.value === 'boolean') return value.node.value
  report(invalidSetting(value, `The feature gate "${field.key}" must be true or false.`))
  return undefined
}

function readRule(field: Field, value: Located, { report, ruleIds }: SettingContext): RuleSetting | undefined {
  if (!ruleIds.has(field.key)) {
    report(unknownKeyFinding({ text: field.key, path: value.path, span: field.entry.key }, ruleIds, 'rule'))
    return undefined
  }
  if (hasFixedSeverity(field.key)) {
    report(invalidSetting(value, describeFixedSeverity(field.key)))
    return undefined
  }
  // An unquoted `off` is a boolean in YAML 1.1, but means the word here.
  const word = value.node.type === 'scalar' ? value.node.text : undefined
  const setting = RULE_SETTINGS.find(known => known === word)
  if (setting) return setting
  const subject = word === undefined ? 'This' : `"${word}"`
  report(
    invalidSetting(value, `${subject} is not a severity. Use one of: ${RULE_SETTINGS.join(', ')}.`, suggestion(word)),
  )
  return undefined
}

const OTHER_WORDS: ReadonlyMap<string, RuleSetting> = new Map([
  ['warn', 'warning'],
  ['info', 'information'],
  ['none', 'off'],
  ['ignore', 'off'],
  ['disable', 'off'],
  ['disabled', 'off'],
  ['false', 'off'],
])

const suggestion = (word: string | undefined): RuleSetting | undefined => OTHER_WORDS.get(word?.toLowerCase() ?? '')

/** The items of a list, or the value itself. */
const listItems = ({ node, path }: Located): Located[] =>
  node.type === 'sequence'
    ? node.items.map((item, i) => ({ node: deref(item.value) ?? node, path: [...path, i] }))
    : [{ node, path }]

function readPresets(value: Located, { report }: SettingContext): Preset[] {
  return listItems(value).flatMap(place => {
    const text = place.node.type === 'scalar' ? place.node.text : undefined
    if (isPreset(text)) return [text]
    const { message, suggestion } = describeUnknownPreset(text)
    report(invalidSetting(place, message, suggestion))
    return []
  })
}

/** A request or a list of requests. Those that cannot be read are left out. */
function readRequests(value: Located, { report }: SettingContext): string[] {
  return listItems(value).flatMap(place => {
    const text = place.node.type === 'scalar' ? place.node.text : ''
    const parsed = parseRequest(text)
    if (mainRequest(parsed)) return [text]
    const problem = 'problem' in parsed ? parsed.problem.message : 'Audit policies only log requests to the API server.'
    report(invalidSetting(place, problem))
    return []
  })
}

function readSourceNames(value: Located, { report }: SettingContext): string[] {
  return listItems(value).flatMap(place => {
    if (value.node.type === 'sequence' && place.node.type === 'scalar' && place.node.text !== '') return place.node.text
    report(invalidSetting(place, `This must be a list with one source per line, such as "- ${SOURCE_EXAMPLE}".`))
    return []
  })
}

function readIgnore(value: Located, { report }: SettingContext): string[] | undefined {
  if (value.node.type !== 'sequence') {
    report(invalidSetting(value, 'This must be a list with one "- pattern" per line.'))
    return undefined
  }
  return value.node.items.flatMap((item, i) => {
    const node = deref(item.value)
    const isPattern = node?.type === 'scalar' && node.text !== '' && !node.text.startsWith('!')
    if (isPattern && !isGlobTooLarge(node.text)) return [node.text]
    const place = node ? { node, path: [...value.path, i] } : value
    report(
      invalidSetting(
        place,
        isPattern
          ? `This pattern has more than ${INPUT_LIMITS.pathPatternLength} characters, or its braces have more than ${INPUT_LIMITS.globAlternatives} combinations. Split it.`
          : 'A pattern must be a string such as "vendor/**". Negated patterns ("!") are not supported.',
      ),
    )
    return []
  })
}
