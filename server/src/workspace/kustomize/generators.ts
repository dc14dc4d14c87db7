/**
 * Implements "configMapGenerator" and "secretGenerator" (kustomize 5.7, api/kv). Generated objects matter because roles
 * can list their names, and Flux reads their data.
 */
import { changeFieldAt, createScalarNode, withTextAt, withTextFields } from '../../objects/changed-tree.ts'
import { createKubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { createTextObject } from '../../objects/text-object.ts'
import { keyName } from '../../yaml/key.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import type { MappingNode } from '../../yaml/tree.ts'
import type { FileAt } from '../files/source-file.ts'
import { readGenerators, splitAssignment } from '../project/generator-inputs.ts'
import type { Kustomization } from '../project/kustomization.ts'
import { type ObjectName, type Resource, toResource, withRoot } from '../targets/resource.ts'
import { withMetadata } from './labels.ts'

type DataGenerator = ReturnType<typeof readGenerators>[number]

/** Adds the ConfigMaps and Secrets of the generators to `resources`, or merges them into those of a base. */
export function withGeneratedResources(
  resources: Resource[],
  kustomization: Kustomization,
  fileAt: FileAt,
): Resource[] {
  for (const generator of readGenerators(kustomization)) {
    const { item, kind } = generator
    if (!['merge', 'replace'].includes(item.text('behavior'))) {
      resources.push(withData(withOptions(createEmptyResource(generator, kustomization), generator), generator, fileAt))
      continue
    }
    const matchesGenerator = ({ name, namespace }: ObjectName) =>
      name === item.text('name') && (namespace || 'default') === (item.text('namespace') || 'default')
    for (const [i, resource] of resources.entries())
      if (resource.object.kind === kind && resource.names.some(matchesGenerator))
        resources[i] = withData(withOptions(resource, generator), generator, fileAt)
  }
  return resources
}

function createEmptyResource({ item, kind, hash }: DataGenerator, { object }: Kustomization): Resource {
  const names = ['name', 'namespace']
    .map(key => [key, item.text(key)] as const)
    .filter(([key, text]) => key === 'name' || text !== '')
  const root = changeFieldAt(withTextFields(undefined, []), ['metadata'], () => withTextFields(undefined, names))
  const patches = [{ path: [], object, at: item.path }]
  return { ...toResource(createKubernetesObject({ ...object, apiVersion: 'v1', kind, root, patches })), hash }
}

/** Applies the options of a generator and the type of a Secret. A merge keeps labels and annotations, but not "immutable", and cannot turn the hash on. */
function withOptions(resource: Resource, { item, options, hash }: DataGenerator): Resource {
  const oldRoot = resource.object.root
  let root: MappingNode = { ...oldRoot, entries: oldRoot.entries.filter(({ key }) => keyName(key) !== 'immutable') }
  for (const key of ['labels', 'annotations'])
    root = withMetadata(
      root,
      key,
      options.flatMap(option => [...option.textMap(key)]),
    )
  if (options.some(option => option.bool('immutable')))
    root = changeFieldAt(root, ['immutable'], () => ({ ...createScalarNode('true'), value: true }))
  if (item.given('type')) root = withTextAt(root, ['type'], item.text('type'))
  return { ...withRoot(resource, root), ...(resource.hash !== undefined && hash === '' && { hash }) }
}

/** Fills in the data of a generated ConfigMap or Secret. A value that comes from a file is mapped back to that file. */
function withData(resource: Resource, generator: DataGenerator, fileAt: FileAt): Resource {
  const { object } = resource
  const field = generator.kind === 'Secret' ? 'stringData' : 'data'
  const inheritedData = generator.item.text('behavior') === 'merge' ? createReader(object.root, []).textMap(field) : []
  const data = new Map([...inheritedData, ...readData(generator, fileAt)])
  const origins = generator.files.flatMap(({ key, path }) => {
    const [firstDocument] = textFileAt(path, fileAt)?.documents() ?? []
    return firstDocument
      ? { path: [field, key], object: createTextObject(firstDocument.uri, firstDocument.document), at: [] }
      : []
  })
  const root = changeFieldAt(object.root, [field], () => withTextFields(undefined, [...data]))
  return withRoot(resource, root, [...(object.patches ?? []), ...origins])
}

/**
 * Reads the keys and values of a generator. A missing, empty or binary file yields a placeholder, because the editor stores
 * files that it did not read as empty text.
 */
function readData({ item, envs, files }: DataGenerator, fileAt: FileAt): (readonly [string, string])[] {
  const lines = envs.flatMap(path => (fileAt(path)?.text() || `=${PLACEHOLDER}`).match(/^[ \t]*[^#\s].*/gm) ?? [])
  const withoutQuotes = (literal: string) => literal.replace(/^([^=]*=)(["'])(.*)\2$/s, '$1$3')
  return [
    ...lines.map(line => splitAssignment(line.trimStart())),
    ...item.texts('literals').map(literal => splitAssignment(withoutQuotes(literal))),
    ...files.map(({ key, path }) => [key, textFileAt(path, fileAt)?.text() || PLACEHOLDER] as const),
  ]
}

/** Returns undefined for a binary file, which kustomize stores in base64. Decoding has replaced its invalid bytes. */
function textFileAt(path: string, fileAt: FileAt): ReturnType<FileAt> {
  const file = fileAt(path)
  return file?.text().includes('\ufffd') ? undefined : file
}
