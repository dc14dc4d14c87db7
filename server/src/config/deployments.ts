import type { DeploymentDefinition } from '../api/deployment.ts'
import { isDns1123Label } from '../kubernetes/names.ts'
import { type Examples, readTextSettings } from './read-texts.ts'
import { invalidSetting, type Located, type SettingContext } from './reading.ts'

/** A deployment of the configuration or the command line, which can also be a running cluster. */
export interface Deployment extends DeploymentDefinition {
  /** A context of kubectl. */
  context?: string | undefined
}

export const DEPLOYMENT_EXAMPLES: Examples<Required<Omit<Deployment, 'name'>>> = {
  kustomize: 'overlays/production',
  helm: 'charts/shop',
  values: ['values-production.yaml'],
  set: ['web.replicas=2'],
  release: 'shop',
  namespace: 'shop',
  context: 'prod-eu',
}

const SOURCES = ['kustomize', 'helm', 'context'] as const
const OF_HELM = ['values', 'set', 'release'] as const

export function readDeploymentSetting(value: Located, reading: SettingContext): Deployment | undefined {
  const deployment = readTextSettings<Omit<Deployment, 'name'>>(value, reading, DEPLOYMENT_EXAMPLES)
  if (!deployment) return undefined
  const problem = problemOf(deployment)
  if (problem === undefined) return deployment
  reading.report(invalidSetting(value, problem))
  return undefined
}

function problemOf(deployment: Deployment): string | undefined {
  const [source, ...others] = SOURCES.filter(key => deployment[key] !== undefined)
  if (source === undefined || others.length > 0) return `A deployment has one of these keys: ${SOURCES.join(', ')}.`
  const odd = source === 'helm' ? undefined : OF_HELM.find(key => deployment[key] !== undefined)
  if (odd !== undefined) return `"${odd}" needs "helm".`
  const { namespace } = deployment
  if (namespace === undefined || isDns1123Label(namespace)) return undefined
  return `"${namespace}" is not the name of a namespace, such as shop.`
}
