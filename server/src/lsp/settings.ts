import type { BucketPermission } from '../api/bucket-permission.ts'
import type { CheckOptions } from '../api/problem.ts'
import { type Config, RULE_SETTINGS, type RuleSetting } from '../config/config.ts'
import { parseVersionRange } from '../kubernetes/version.ts'
import { isPreset } from '../rules/presets.ts'
import { isObject } from './params.ts'

/** The valid part of the editor's settings in the section `whichrule`. Absent values are not set. */
export interface EditorSettings
  extends Pick<
    Config,
    'kubernetesVersion' | 'featureGates' | 'namespace' | 'presets' | 'rules' | 'bucketPermission' | 'operations'
  > {
  enable?: boolean
  codeLens?: boolean
  inlayHints?: boolean
  /** Another server reports problems of YAML in general. */
  otherYamlServer?: boolean
}

/** Reads settings of any type. Invalid values are treated as not set. */
export function readEditorSettings(value: unknown): EditorSettings {
  if (!isObject(value)) return {}
  const version = text(value.kubernetesVersion)
  const settings: EditorSettings = {
    enable: flag(value.enable),
    codeLens: flag(value.codeLens),
    inlayHints: flag(value.inlayHints),
    otherYamlServer: otherServer(value.otherYamlServer),
    kubernetesVersion: version !== undefined && parseVersionRange(version) ? version : undefined,
    featureGates: mapOf(value.featureGates, flag),
    presets: Array.isArray(value.presets) ? value.presets.filter(isPreset) : undefined,
    rules: mapOf(value.rules, ruleSetting),
    bucketPermission: readBucketPermission(value.bucketPermission),
  }
  return Object.fromEntries(Object.entries(settings).filter(([, setting]) => setting !== undefined))
}

/** The first settings, with missing values from the second. Rules and feature gates are merged one by one. */
const overlay = (first: EditorSettings, second: EditorSettings): EditorSettings => ({
  ...second,
  ...first,
  featureGates: { ...second.featureGates, ...first.featureGates },
  rules: { ...second.rules, ...first.rules },
  ...((first.bucketPermission || second.bucketPermission) && {
    bucketPermission: { ...second.bucketPermission, ...first.bucketPermission },
  }),
})

/**
 * The editor's settings override the project's configuration, but the presets of both are on. Text without effect only
 * fades in an editor, so that preset is the editor's default.
 */
export function combineSettings(
  editorSettings: EditorSettings,
  initial: EditorSettings,
  config: Config = {},
): EditorSettings {
  const editor = overlay(editorSettings, initial)
  return { ...overlay(editor, config), presets: [...(editor.presets ?? ['tidy']), ...(config.presets ?? [])] }
}

/** The options for the engine. If there is another YAML server, it reports the syntax errors. */
export function toCheckOptions(settings: EditorSettings): CheckOptions {
  const { kubernetesVersion, featureGates, namespace, presets, rules, bucketPermission, otherYamlServer } = settings
  const syntax: Record<string, RuleSetting> = otherYamlServer ? { 'yaml/syntax': 'off' } : {}
  return {
    kubernetesVersion,
    featureGates,
    namespace,
    presets,
    rules: { ...syntax, ...rules },
    ...(bucketPermission && { bucketPermission }),
  }
}

const text = (value: unknown): string | undefined => (typeof value === 'string' ? value.trim() : undefined)

const flag = (value: unknown): boolean | undefined => (typeof value === 'boolean' ? value : undefined)

/** The client decides about "auto", because it knows the installed extensions. */
function otherServer(value: unknown): boolean | undefined {
  if (value === 'always') return true
  return value === 'never' ? false : flag(value)
}

/** Empty names are not set, because the settings editor can leave them behind. */
function readBucketPermission(value: unknown): Partial<BucketPermission> | undefined {
  if (!isObject(value)) return undefined
  const { annotation, label, group, resources } = value
  const listed = Array.isArray(resources)
    ? resources.filter(resource => typeof resource === 'string' && resource !== '')
    : []
  const names = { annotation: text(annotation), label: text(label), group: text(group) }
  const given = Object.entries(names).filter(([, name]) => name !== undefined && name !== '')
  return { ...Object.fromEntries(given), ...(listed.length > 0 && { resources: listed }) }
}

const ruleSetting = (value: unknown): RuleSetting | undefined => RULE_SETTINGS.find(known => known === value)

function mapOf<T>(value: unknown, read: (value: unknown) => T | undefined): Record<string, T> | undefined {
  if (!isObject(value)) return undefined
  const entries = Object.entries(value).map(([key, entryValue]) => [key, read(entryValue)] as const)
  return Object.fromEntries(entries.filter((entry): entry is readonly [string, T] => entry[1] !== undefined))
}
