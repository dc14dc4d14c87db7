/** The types of the matrix. A change is a pair of states, and an installer turns each state into the files of a repository. */

import type { Files } from './files.ts'

/** The folder of the app, which a diff of a folder names. */
export const APP = 'apps/web'

/** The address of the repository itself. Flux and Argo CD read its files from the disk. */
export const REPOSITORY_URL = 'https://git.example.com/acme/platform.git'

/** How an installer passes Helm values, a patch or a variable to the app. */
export type Input =
  | 'inlineValues'
  | 'valuesFile'
  | 'configMap'
  | 'generatedConfigMap'
  | 'parameter'
  | 'inlinePatch'
  | 'patchFile'
  | 'inlineVariable'
  | 'variableFromConfigMap'

/** What an installer supports. It only gets the changes for which it has all features. */
export type Feature =
  | Input
  /** The app's manifests or templates are in the repository. */
  | 'local'
  /** The app has an address and a version, and is not downloaded. */
  | 'remote'
  /** The app is a chart in the repository. */
  | 'chart'
  /** Helm installs the chart. Argo CD and kustomize run `helm template`, where IsUpgrade is false and `lookup` finds nothing. */
  | 'helmRelease'
  /** The chart gets the cluster's API versions. */
  | 'capabilities'
  /** The app can be uninstalled while its files stay. */
  | 'uninstall'
  /** The installer sets the app's namespace. */
  | 'namespace'

type Values = Record<string, string | boolean>

export interface State {
  /** Whether the app has a binding to cluster-admin. */
  hasBinding: boolean
  /** The condition around that binding in a chart. */
  bindingCondition?: string
  isBindingInSubchart: boolean
  hasOtherTemplates: boolean
  hasDefaultDeny: boolean
  replicas: number
  roleComment: string
  /** Overrides for the chart's own values.yaml. */
  defaultValues: Values
  input?: Input
  /** The values that the installer passes through `input`. */
  values: Values
  /** The verb that a patch adds to the app's role. */
  patchedVerb?: string
  /** The value of the variable ACCOUNT, which names the binding's subject. */
  account?: string
  host: string
  version: string
  namespace: string
  isInstalled: boolean
}

export const INITIAL_STATE: State = {
  hasBinding: false,
  isBindingInSubchart: false,
  hasOtherTemplates: true,
  hasDefaultDeny: true,
  replicas: 1,
  roleComment: '',
  defaultValues: {},
  values: {},
  host: 'charts.example.com',
  version: '1.0.0',
  namespace: 'shop',
  isInstalled: true,
}

export interface Change {
  needs: Feature[]
  /** How the old version differs from `INITIAL_STATE`. */
  before?: Partial<State>
  /** How the new version differs from the old one. */
  after: Partial<State>
  /** A request that the change allows, or may allow. */
  request?: string
  /** The change has no effect on access, so the diff must stay empty. */
  isHarmless?: true
}

/** The `targets` of a .whichrule.yaml. */
export type Targets = Record<string, object>

export interface Installer {
  features: Feature[]
  createFiles(state: State): Files
  createTargets?(state: State): Targets
}

export const ifInput = <T>(state: State, input: Input, value: T): T | undefined =>
  state.input === input ? value : undefined

export const ifInstalled = <T>(state: State, item: T): T[] => (state.isInstalled ? [item] : [])
