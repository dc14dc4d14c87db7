/** Reads the configuration of a workload's containers from env, command, args and ConfigMaps. */
import type { KubernetesObject } from '../objects/object.ts'
import { createReader, type StructReader } from '../objects/struct-reader.ts'
import type { Path } from '../yaml/path.ts'
import { readPodSpec } from './read-pod-storage.ts'
import type { Workload } from './workload.ts'

/** Its data can be large, and is only read for a workload that refers to it. */
export interface ConfigMap {
  object: KubernetesObject
  name: string
  /** "default" if unset. */
  namespace: string
}

export interface Setting {
  /** The variable, the flag, or the key of a mounted file. An argument without a flag has "args" or "command". */
  name: string
  text: string
  /** The workload or the ConfigMap that has the text at `path`. */
  object: KubernetesObject
  path: Path
}

/** Finds a ConfigMap in the namespace of the workload. */
type FindConfigMap = (name: string) => ConfigMap | undefined

/** Reads the name of a ConfigMap; undefined for other objects. */
export function readConfigMap(object: KubernetesObject): ConfigMap | undefined {
  if (object.kind !== 'ConfigMap' || object.apiVersion !== 'v1') return undefined
  const metadata = createReader(object.root, object.path).struct('metadata')
  return metadata && { object, name: metadata.text('name'), namespace: metadata.text('namespace') || 'default' }
}

/** Lists the variables, arguments and mounted files of a workload's containers. */
export function readPodSettings(workload: Workload, findConfigMap: FindConfigMap): Setting[] {
  const spec = readPodSpec(workload)
  const containers = [...spec.structs('containers'), ...spec.structs('initContainers')]
  return [
    ...containers.flatMap(container => [
      ...readVariables(container, workload.object, findConfigMap),
      ...readArguments(container, workload.object),
    ]),
    ...spec.structs('volumes').flatMap(volume => readVolumeFiles(volume, findConfigMap)),
  ]
}

/** Lists the variables of a container. Of those with the same name, the last one counts, and env comes after envFrom. */
function readVariables(container: StructReader, object: KubernetesObject, findConfigMap: FindConfigMap): Setting[] {
  const envFromVariables = container.structs('envFrom').flatMap(source => {
    const entries = readReferredEntries(source.struct('configMapRef'), findConfigMap)
    return entries.map(entry => ({ ...entry, name: source.text('prefix') + entry.name }))
  })
  const envVariables = container.structs('env').map((variable): Setting => {
    const reference = variable.struct('valueFrom')?.struct('configMapKeyRef')
    const entry = readReferredEntries(reference, findConfigMap).find(({ name }) => name === reference?.text('key'))
    const value = entry ?? { text: variable.text('value'), object, path: [...variable.path, 'value'] }
    return { ...value, name: variable.text('name') }
  })
  return [...new Map([...envFromVariables, ...envVariables].map(setting => [setting.name, setting])).values()]
}

const FLAG_WITH_VALUE = /^--?[\w.-]+(?==)/

const BARE_FLAG = /^--[\w.-]+$/

/** Lists the command and the arguments, each named after its flag: "--url=…", or "--url" before it. */
const readArguments = (container: StructReader, object: KubernetesObject): Setting[] =>
  ['command', 'args'].flatMap(field =>
    container.texts(field).map((text, index, texts) => {
      const flag = FLAG_WITH_VALUE.exec(text) ?? BARE_FLAG.exec(texts[index - 1] ?? '')
      return { name: flag?.[0] ?? field, text, object, path: [...container.path, field, index] }
    }),
  )

/** Lists the entries of ConfigMaps that a volume has as files. */
function readVolumeFiles(volume: StructReader, findConfigMap: FindConfigMap): Setting[] {
  const sources = [volume, ...(volume.struct('projected')?.structs('sources') ?? [])]
  return sources.flatMap(source => {
    const reference = source.struct('configMap')
    const keys = reference?.structs('items').map(item => item.text('key')) ?? []
    return readReferredEntries(reference, findConfigMap).filter(({ name }) => keys.length === 0 || keys.includes(name))
  })
}

const readReferredEntries = (reference: StructReader | undefined, findConfigMap: FindConfigMap): readonly Setting[] =>
  (reference && findConfigMap(reference.text('name'))?.object.memo(readEntries)) ?? []

function readEntries(object: KubernetesObject): Setting[] {
  const data = createReader(object.root, object.path).textMap('data')
  return Array.from(data, ([name, text]) => ({ name, text, object, path: [...object.path, 'data', name] }))
}
