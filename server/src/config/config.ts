import type { BucketPermission } from '../api/bucket-permission.ts'
import type { Preset, Severity } from '../api/problem.ts'
import type { Target } from './targets.ts'

/** The name of the configuration file. Only the nearest one applies to a file. */
export const CONFIG_FILE = '.whichrule.yaml'

export const IGNORE_ADVICE = `To leave out large files, such as test data, list them under "ignore" in ${CONFIG_FILE}.`

/** The valid settings of a configuration file. */
export interface Config {
  kubernetesVersion?: string
  featureGates?: Record<string, boolean>
  /** The namespace that the files are applied to. */
  namespace?: string
  /** In addition to "recommended". */
  presets?: readonly Preset[]
  rules?: Record<string, RuleSetting>
  /** The names that the label-permission webhook uses, if they are not those of SD-EWAN. */
  bucketPermission?: Partial<BucketPermission>
  /** By name. Paths are relative to the configuration file's folder. */
  targets?: Record<string, Target>
  /** "REQUEST => ANSWER", for all installations. `listConfiguredExpectations` also has those of the targets. */
  expect?: string[]
  /** Requests that audit coverage also lists, by title. */
  operations?: Record<string, readonly string[]>
  /** Globs relative to the configuration file's folder (ignore.ts). */
  ignore?: string[]
  /** Sources that are assumed to add no objects if they cannot be read: "HelmRelease shop/db". */
  assumeEmpty?: string[]
}

export type RuleSetting = Severity | 'off'

export const RULE_SETTINGS: readonly RuleSetting[] = ['error', 'warning', 'information', 'hint', 'off']
