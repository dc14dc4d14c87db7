import { stringify } from 'yaml'

/** Texts by path. A file whose text is undefined or empty does not exist. The text of a .tgz file has its members as JSON. */
export type Files = Record<string, string | undefined>

/** Prints one document for each value. Undefined values and fields are left out. */
export const printYaml = (...documents: (object | undefined)[]): string =>
  documents
    .filter(document => document !== undefined)
    .map(document => stringify(document, { aliasDuplicateObjects: false, lineWidth: 0 }))
    .join('---\n')

export const inFolder = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]))

export const removeMissingFiles = (files: Files): Record<string, string> =>
  Object.fromEntries(Object.entries(files).flatMap(([path, text]) => (text ? [[path, text]] : [])))

export const listPaths = (files: Files): string[] => Object.keys(removeMissingFiles(files))

export const printKustomization = (fields: object): string =>
  printYaml({ apiVersion: 'kustomize.config.k8s.io/v1beta1', kind: 'Kustomization', ...fields })

export const printChartYaml = (name: string, dependencies?: object[]): string =>
  printYaml({ apiVersion: 'v2', name, version: '1.0.0', dependencies })

export const createAccount = (name: string, namespace: string): object => ({
  apiVersion: 'v1',
  kind: 'ServiceAccount',
  metadata: { name, namespace },
})

export const createConfigMap = (name: string, namespace: string, data: object): object => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace },
  data,
})

/** An object that no change affects. It keeps a folder from being empty when the app is not installed. */
export const UNRELATED_ACCOUNT = createAccount('other', 'tools')

export const UNRELATED_FILES: Files = { 'other.yaml': printYaml(UNRELATED_ACCOUNT) }
