/** Random layouts: a base, one or two levels of overlays, and sometimes a component. */
import { stringify } from 'yaml'
import type { Random } from '../../support/random.ts'
import { pick } from '../audit/pick.ts'
import { chooseSamples, type Fields, type Sample } from './objects.ts'

/** The text of each file by its path. */
export type Layout = Readonly<Record<string, string>>

/** The folder of the outermost kustomization. */
export const TOP = 'top'

interface Base {
  readonly random: Random
  readonly samples: readonly Sample[]
  /** The namespace that the objects have in their file. */
  readonly namespace: string | undefined
}

const GENERATORS = { configMapGenerator: 'settings', secretGenerator: 'token' }
const SCALABLE_KINDS = ['Deployment', 'StatefulSet']
/** It overwrites no common annotation. kustomize would then also change the copies in templates, which nothing reads. */
const METADATA_MERGE = { metadata: { labels: { patched: 'merge' }, annotations: { patched: 'merge' } } }
const METADATA_OPERATION = { op: 'add', path: '/metadata/annotations', value: { note: 'operation' } }

const IMAGES = [
  { name: 'shop', newTag: '2' },
  { name: 'shop', newName: 'example.com/shop' },
  { name: 'shop:1', newTag: '3' },
  { name: 'proxy', digest: 'sha256:bb' },
  { name: 'example.com/tool', newName: 'tool', newTag: '4' },
]

const GENERATOR_OPTIONS = [
  { disableNameSuffixHash: true },
  { labels: { generated: 'here' } },
  { annotations: { source: 'generator' } },
  { immutable: true },
]

const keepSome = <T>(random: Random, items: readonly T[], oneIn: number): T[] => items.filter(() => random(oneIn) === 0)
const combine = (parts: readonly Fields[]): Fields => Object.assign({}, ...parts)
const toYaml = (value: unknown) => stringify(value, { aliasDuplicateObjects: false, lineWidth: 0 })

/** One line for each field, so that the message of a failure is short. */
const toLines = (fields: Fields): string =>
  Object.entries(fields)
    .map(([key, value]) => `${key}: ${JSON.stringify(value)}\n`)
    .join('')

function toObject({ apiVersion, kind, name, isClusterWide }: Sample, { namespace }: Base, fields: Fields): Fields {
  const { metadata, ...rest } = fields as { metadata?: Fields }
  return { apiVersion, kind, metadata: { name, ...(!isClusterWide && { namespace }), ...metadata }, ...rest }
}

function randomPatch(sample: Sample, base: Base): Fields {
  const { random } = base
  const { kind, name, merges = [], operations = [] } = sample
  if (random(3) === 0)
    return { target: { kind, name }, patch: JSON.stringify([pick(random, [...operations, METADATA_OPERATION])]) }
  const patch = toYaml(toObject(sample, base, pick(random, [...merges, METADATA_MERGE])))
  return random(3) === 0 ? { target: { kind }, patch } : { patch }
}

function randomPatches(base: Base): Fields[] {
  const patched = base.samples.filter(({ merges }) => base.random(merges ? 3 : 12) === 0)
  return patched.map(sample => randomPatch(sample, base))
}

function randomGenerators({ random, namespace }: Base, folder: string, behaviors: readonly string[]): Fields[] {
  return Object.entries(GENERATORS).map(([field, name]) => {
    const data = pick(random, [
      { literals: [`color=${folder}`, `${folder}="quoted text"`] },
      { envs: ['values.env'] },
      { files: ['values.env', 'color=values.env'] },
    ])
    const options = combine(keepSome(random, GENERATOR_OPTIONS, 4))
    return { [field]: [{ name, namespace, behavior: pick(random, behaviors), ...data, options }] }
  })
}

/** Each folder has its own keys of labels, because Whichrule does not follow all ways to override one. */
function randomSettings({ random, samples }: Base, folder: string): Fields[] {
  const scope = pick(random, [{}, { includeSelectors: true }, { includeTemplates: true }])
  const scalable = samples.filter(({ kind }) => SCALABLE_KINDS.includes(kind))
  const settings = [
    { namePrefix: `${folder}-` },
    { nameSuffix: `-${folder}` },
    { namespace: folder },
    { commonLabels: { [`common-${folder}`]: 'set' } },
    { labels: [{ pairs: { [folder]: 'set' }, ...scope }] },
    { commonAnnotations: { note: folder } },
    { images: keepSome(random, IMAGES, 2) },
    { replicas: scalable.map(({ name }) => ({ name, count: random(5) })) },
    { generatorOptions: combine(keepSome(random, GENERATOR_OPTIONS, 2)) },
  ]
  return keepSome(random, settings, 4)
}

function randomOverlay(base: Base, folder: string): Fields {
  const generators = keepSome(base.random, randomGenerators(base, folder, ['merge', 'replace']), 4)
  return combine([...randomSettings(base, folder), ...generators, { patches: randomPatches(base) }])
}

function filesOf(folder: string, kustomization: Fields): Layout {
  const text = toLines(kustomization)
  return {
    [`${folder}/kustomization.yaml`]: text,
    ...(text.includes('values.env') && { [`${folder}/values.env`]: `# A comment\nsize=${folder}\n` }),
  }
}

function randomBaseFiles(base: Base): Layout {
  const parts = [...randomSettings(base, 'base'), ...randomGenerators(base, 'base', ['create'])]
  return {
    'base/objects.yaml': base.samples.map(sample => toLines(toObject(sample, base, sample.fields))).join('---\n'),
    ...filesOf('base', { resources: ['objects.yaml'], ...combine(parts) }),
  }
}

export function randomLayout(random: Random): Layout {
  const namespace = random(2) === 0 ? 'system' : undefined
  const samples = chooseSamples(namespace ?? 'default', items => keepSome(random, items, 2))
  const base = { random, samples, namespace }
  const [hasMiddle, hasComponent] = [random(2) === 0, random(4) === 0]
  const component = { apiVersion: 'kustomize.config.k8s.io/v1alpha1', kind: 'Component' }
  return {
    ...randomBaseFiles(base),
    ...(hasMiddle && filesOf('middle', { resources: ['../base'], ...randomOverlay(base, 'middle') })),
    ...(hasComponent && filesOf('part', { ...component, ...randomOverlay(base, 'part') })),
    ...filesOf(TOP, {
      resources: [hasMiddle ? '../middle' : '../base'],
      ...(hasComponent && { components: ['../part'] }),
      ...randomOverlay(base, TOP),
    }),
  }
}
