import type { BucketPermission } from '../../api/bucket-permission.ts'
import type { CheckOptions } from '../../api/problem.ts'
import { type Config, RULE_SETTINGS, type RuleSetting } from '../../config/config.ts'
import { parseVersionRange } from '../../kubernetes/version.ts'
import { isPreset } from '../../rules/presets.ts'
import { isObject } from '../connection/params.ts'

/** The valid part of the editor's settings in the section `whichrule`. Absent values are not set. */
export interface EditorSettings
  extends Pick<
    Config,
    'kubernetesVersion' | 'featureGates' | 'namespace' | 'presets' | 'rules' | 'bucketPermission' | 'operations'
  > {
  enable?: boolean
  codeLens?: boolean
  inlayHints?: boolean
  /** Another language server, such as Red Hat's, already reports YAML syntax errors. */
  otherYamlServer?: boolean
}

/** Reads settings of any type. Invalid values are treated as not set. */
export function readEditorSettings(value: unknown): EditorSettings {
  if (!isObject(value)) return {}
  const version = readTrimmedText(value.kubernetesVersion)
  const settings: EditorSettings = {
    enable: readBoolean(value.enable),
    codeLens: readBoolean(value.codeLens),
    inlayHints: readBoolean(value.inlayHints),
    otherYamlServer: readOtherYamlServer(value.otherYamlServer),
    kubernetesVersion: version !== undefined && parseVersionRange(version) ? version : undefined,
    featureGates: readRecord(value.featureGates, readBoolean),
    presets: Array.isArray(value.presets) ? value.presets.filter(isPreset) : undefined,
    rules: readRecord(value.rules, readRuleSetting),
    bucketPermission: readBucketPermission(value.bucketPermission),
  }
  return Object.fromEntries(Object.entries(settings).filter(([, setting]) => setting !== undefined))
}

/** Fills in the values that are not set. Rules and feature gates are merged one by one. */
const withDefaults = (settings: EditorSettings, defaults: EditorSettings): EditorSettings => ({
  ...defaults,
  ...settings,
  featureGates: { ...defaults.featureGates, ...settings.featureGates },
  rules: { ...defaults.rules, ...settings.rules },
  ...((settings.bucketPermission || defaults.bucketPermission) && {
    bucketPermission: { ...defaults.bucketPermission, ...settings.bucketPermission },
  }),
})

/**
 * Merges the settings that apply to a file. The editor's settings override the project's configuration, but the presets
 * of both apply. The preset "tidy" is the editor's default, because an editor only fades the needless text that it
 * finds.
 */
export function combineSettings(
  editorSettings: EditorSettings,
  initial: EditorSettings,
  config: Config = {},
): EditorSettings {
  const editor = withDefaults(editorSettings, initial)
  return { ...withDefaults(editor, config), presets: [...(editor.presets ?? ['tidy']), ...(config.presets ?? [])] }
}

/** The options for the engine. If there is another YAML server, it reports the syntax errors. */
export function toCheckOptions(settings: EditorSettings): CheckOptions {
  const { kubernetesVersion, featureGates, namespace, presets, rules, bucketPermission, otherYamlServer } = settings
  const syntaxRule: Record<string, RuleSetting> = otherYamlServer ? { 'yaml/syntax': 'off' } : {}
  return {
    kubernetesVersion,
    featureGates,
    namespace,
    presets,
    rules: { ...syntaxRule, ...rules },
    ...(bucketPermission && { bucketPermission }),
  }
}

const readTrimmedText = (value: unknown): string | undefined => (typeof value === 'string' ? value.trim() : undefined)

const readBoolean = (value: unknown): boolean | undefined => (typeof value === 'boolean' ? value : undefined)

/**
 * The value "auto" counts as not set. The client resolves it, because only the client knows the installed extensions.
 */
function readOtherYamlServer(value: unknown): boolean | undefined {
  if (value === 'always') return true
  return value === 'never' ? false : readBoolean(value)
}

/**
 * Reads the setting with the names that the label-permission webhook uses. Empty names count as unset, because the
 * settings editor can leave them behind.
 */
function readBucketPermission(value: unknown): Partial<BucketPermission> | undefined {
  if (!isObject(value)) return undefined
  const { annotation, label, group, resources } = value
  const resourceNames = Array.isArray(resources)
    ? resources.filter(resource => typeof resource === 'string' && resource !== '')
    : []
  const names = {
    annotation: readTrimmedText(annotation),
    label: readTrimmedText(label),
    group: readTrimmedText(group),
  }
  const filledNames = Object.entries(names).filter(([, name]) => name !== undefined && name !== '')
  return { ...Object.fromEntries(filledNames), ...(resourceNames.length > 0 && { resources: resourceNames }) }
}

const readRuleSetting = (value: unknown): RuleSetting | undefined => RULE_SETTINGS.find(setting => setting === value)

function readRecord<T>(value: unknown, read: (value: unknown) => T | undefined): Record<string, T> | undefined {
  if (!isObject(value)) return undefined
  const entries = Object.entries(value).map(([key, entryValue]) => [key, read(entryValue)] as const)
  return Object.fromEntries(entries.filter((entry): entry is readonly [string, T] => entry[1] !== undefined))
}
