/** "configMapGenerator" and "secretGenerator": kustomize 5.7, api/kv. Roles can list their names, and Flux reads their data. */
import { memoizeByObject } from '../../base/memoize.ts'
import { changeFieldAt, withTextFields } from '../../objects/changed-tree.ts'
import { createKubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { createTextObject } from '../../objects/text-object.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import type { FileAt } from '../charts/rendered-objects.ts'
import { type Kustomization, resolvePath } from './kustomization.ts'
import { type ObjectName, type Resource, toResource, withRoot } from './resource.ts'

const GENERATORS = { configMapGenerator: 'ConfigMap', secretGenerator: 'Secret' }

function pairOf(text: string): [string, string] {
  const [key = '', ...rest] = text.split('=')
  return [key, rest.join('=')]
}

const generatorsOf = memoizeByObject(({ object }: Kustomization) => {
  const written = createReader(object.root, [])
  const at = (path: string) => resolvePath(object.uri, `../${path}`)
  return Object.entries(GENERATORS).flatMap(([key, kind]) =>
    written.items(key).map(({ node }) => {
      const item = createReader(node, [])
      const files = item.texts('files').map(pairOf)
      const options = [written.struct('generatorOptions'), item.struct('options')]
      return {
        item,
        kind,
        hash: options.some(option => option?.bool('disableNameSuffixHash')) ? '' : `-${PLACEHOLDER}`,
        envs: [...item.texts('envs'), item.text('env')].filter(Boolean).map(at),
        files: files.map(([key, path]) => ({ key: key.replace(/.*\//, ''), path: at(path || key) })),
      }
    }),
  )
})

export const listGeneratorFiles = (by: Kustomization): string[] =>
  generatorsOf(by).flatMap(({ envs, files }) => [...envs, ...files.map(({ path }) => path)])

/** The content of a file that was not read is a placeholder. An editor keeps such files as empty texts. */
export function withGeneratedResources(resources: Resource[], by: Kustomization, fileAt: FileAt): Resource[] {
  for (const { item, kind, hash, envs, files } of generatorsOf(by)) {
    const field = kind === 'Secret' ? 'stringData' : 'data'
    const lines = envs.flatMap(path => (fileAt(path)?.text() || `=${PLACEHOLDER}`).match(/^[ \t]*[^#\s].*/gm) ?? [])
    const data = [
      ...lines.map(line => pairOf(line.trimStart())),
      ...item.texts('literals').map(literal => pairOf(literal.replace(/^([^=]*=)(["'])(.*)\2$/s, '$1$3'))),
      ...files.map(({ key, path }) => [key, fileAt(path)?.text() || PLACEHOLDER] as const),
    ]
    const patches = files.flatMap(({ key, path }) => {
      const [first] = fileAt(path)?.documents() ?? []
      return first ? { path: [field, key], object: createTextObject(first.uri, first.document), at: [] } : []
    })
    const filled = (resource: Resource) => {
      const kept = item.text('behavior') === 'merge' ? createReader(resource.object.root, []).textMap(field) : []
      const root = changeFieldAt(resource.object.root, [field], () =>
        withTextFields(undefined, [...new Map([...kept, ...data])]),
      )
      return withRoot(resource, root, [...(resource.object.patches ?? []), ...patches])
    }
    if (['merge', 'replace'].includes(item.text('behavior'))) {
      const isMeant = ({ name, namespace }: ObjectName) =>
        name === item.text('name') && (namespace || 'default') === (item.text('namespace') || 'default')
      for (const [i, resource] of resources.entries())
        if (resource.object.kind === kind && resource.names.some(isMeant)) resources[i] = filled(resource)
    } else {
      const names = ['name', 'namespace'].map(key => [key, item.text(key)] as const)
      const root = changeFieldAt(withTextFields(undefined, []), ['metadata'], () => withTextFields(undefined, names))
      resources.push(
        filled({ ...toResource(createKubernetesObject({ ...by.object, apiVersion: 'v1', kind, root })), hash }),
      )
    }
  }
  return resources
}
