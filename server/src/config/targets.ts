import type { TargetDefinition } from '../api/target.ts'
import { isDns1123Label } from '../kubernetes/names.ts'
import { EXPECTATION_EXAMPLE } from './expectations.ts'
import { type Examples, readTextSettings } from './read-texts.ts'
import { invalidSetting, type Located, type SettingContext } from './reading.ts'

/** A target of the configuration or the command line, which can also be a running cluster. */
export interface Target extends TargetDefinition {
  /** A context of kubectl. */
  context?: string | undefined
}

type TargetSetting = Omit<Target, 'name'> & { expect?: string[] }

export const TARGET_EXAMPLES: Examples<Required<TargetSetting>> = {
  kustomize: 'overlays/production',
  helm: 'charts/shop',
  values: ['values-production.yaml'],
  set: ['web.replicas=2'],
  apiVersions: ['cilium.io/v2'],
  release: 'shop',
  namespace: 'shop',
  context: 'prod-eu',
  expect: [EXPECTATION_EXAMPLE],
}

const SOURCES = ['kustomize', 'helm', 'context'] as const
const OF_HELM = ['values', 'set', 'apiVersions', 'release'] as const

export function readTargetSetting(value: Located, reading: SettingContext): Target | undefined {
  const setting = readTextSettings<TargetSetting>(value, reading, TARGET_EXAMPLES)
  if (!setting) return undefined
  // Expectations do not change what a target builds.
  const { expect, ...target } = setting
  const problem = problemOf(target)
  if (problem === undefined) return target
  reading.report(invalidSetting(value, problem))
  return undefined
}

function problemOf(target: Target): string | undefined {
  const [source, ...others] = SOURCES.filter(key => target[key] !== undefined)
  if (source === undefined || others.length > 0) return `A target has one of these keys: ${SOURCES.join(', ')}.`
  const odd = source === 'helm' ? undefined : OF_HELM.find(key => target[key] !== undefined)
  if (odd !== undefined) return `"${odd}" needs "helm".`
  const { namespace } = target
  if (namespace === undefined || isDns1123Label(namespace)) return undefined
  return `"${namespace}" is not the name of a namespace, such as shop.`
}
