/** The fields that pass settings to a program, and so can have a password. Patches and `served` leave out their values. */

/** A field of an object, or of an object inside it. */
export interface Field {
  key: string
  /** The key that the field's mapping, or the list with that mapping, is under. */
  parentKey: string
  /** See `kindOfFields`. */
  kind: string
  /** The "path" next to it, as in an operation of a JSON patch. */
  pointer: string
  isScalar: boolean
}

const CONTAINER_KEYS = ['env', 'command', 'args', 'httpHeaders']

const PATCHED_KEYS = [...CONTAINER_KEYS, 'annotations']

/** A patch of an installer is a string that can set any of the other fields. */
const ARGO_KEYS = ['values', 'valuesObject', 'parameters', 'elements', 'elementsYaml', 'patch', 'templatePatch']

const KEYS_BY_KIND: ReadonlyMap<string, readonly string[]> = new Map([
  ['ConfigMap', ['data', 'binaryData']],
  ['Secret', ['data', 'stringData']],
  ['HelmRelease', ['values', 'patch', 'patchesStrategicMerge', 'patchesJson6902']],
  ['Kustomization', ['substitute', 'patch']],
  ['HelmChart', ['valuesContent', 'set']],
  ['HelmChartConfig', ['valuesContent']],
  ['ResourceSet', ['inputs', 'resourcesTemplate']],
  ['Application', ARGO_KEYS],
  ['ApplicationSet', ARGO_KEYS],
])

/** The keys in these mappings are names that the user chooses. */
export const LABEL_MAPS = ['labels', 'matchLabels', 'selector', 'nodeSelector']

/** The kind that decides about a mapping's fields: its own if that has settings, and else that of the object around it. */
export const kindOfFields = (ownKind: string, outerKind: string): string =>
  outerKind === '' || KEYS_BY_KIND.has(ownKind) ? ownKind : outerKind

/** Whether the text of an inline patch has a key or a path that can be a setting. */
export const mentionsSetting = (text: string): boolean =>
  [...PATCHED_KEYS, 'data'].some(key => [` ${key}:`, `\n${key}:`, `/${key}`].some(part => text.includes(part)))

export function isSetting({ key, parentKey, kind, pointer, isScalar }: Field): boolean {
  // Helm's own annotations are hooks and policies, and fixes edit them.
  if (isScalar && /annotations$/i.test(parentKey)) return !key.startsWith('helm.sh/')
  if (kind === 'CustomResourceDefinition') return false
  if (key === 'kubectl.kubernetes.io/last-applied-configuration' || KEYS_BY_KIND.get(kind)?.includes(key)) return true
  if (key === 'value') return pointer.split('/').some(step => PATCHED_KEYS.includes(step))
  // "env" is also a common name for an environment.
  return CONTAINER_KEYS.includes(key) && !(isScalar && (key === 'env' || LABEL_MAPS.includes(parentKey)))
}
