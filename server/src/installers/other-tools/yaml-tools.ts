/** The tools that describe a release as a YAML mapping. They differ in where that mapping is, and in the names of its fields. */

import { deref, fieldOf, fieldsOf } from '../../yaml/fields.ts'
import { parseStream } from '../../yaml/parse/stream.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import type { MappingNode, Node } from '../../yaml/tree.ts'
import { listMappings } from '../../yaml/walk.ts'
import { listKeysOfAssignments, listKeysOfValues, toPlainKey } from './keys.ts'
import type { UnevaluatedTool, WrittenRelease } from './tool.ts'

interface Format {
  /** Returns the settings of the release that a mapping describes, followed by the mappings that supply their defaults. */
  findSettings(mapping: MappingNode, root: Node | undefined): (Node | undefined)[] | undefined
  chart: readonly string[]
  defaultChart?: string
  name: readonly string[]
  namespace: readonly string[]
  valuesFiles: string
  /** The fields that set values, each with the function that lists their keys. */
  values: Readonly<Record<string, (node: Node) => string[]>>
}

function getChild(node: Node | undefined, key: string): Node | undefined {
  const mapping = deref(node)
  return mapping?.type === 'mapping' ? deref(fieldOf(mapping, key)?.value) : undefined
}

/** Returns undefined for a missing or empty field. Drone, Fleet and Skaffold substitute variables such as ${TAG}. */
function readText(node: Node | undefined): string | undefined {
  const scalar = deref(node)
  if (scalar?.type !== 'scalar') return scalar && PLACEHOLDER
  return scalar.value === null ? undefined : scalar.text.replace(/\$+(?:\{[^{}]*\}|\w*)/g, PLACEHOLDER) || undefined
}

const listItems = (node: Node): Node[] => (node.type === 'sequence' ? node.items.map(({ value }) => value) : [node])

const listTexts = (node: Node): string[] => listItems(node).flatMap(item => readText(item) ?? [])

const listAssignedKeys = (node: Node): string[] => listTexts(node).flatMap(listKeysOfAssignments)

const listDottedKeys = (node: Node): string[] =>
  node.type === 'mapping' ? fieldsOf(node).all.map(({ key }) => toPlainKey(key)) : listKeysOfValues(node)

const SKAFFOLD: Format = {
  findSettings: mapping => getChild(mapping, 'chartPath') && [mapping],
  chart: ['chartPath'],
  name: ['name'],
  namespace: ['namespace'],
  valuesFiles: 'valuesFiles',
  values: {
    overrides: listKeysOfValues,
    setValues: listDottedKeys,
    setValueTemplates: listDottedKeys,
    setFiles: listDottedKeys,
    artifactOverrides: listDottedKeys,
  },
}

/** Each of `targetCustomizations` inherits from the top level. */
const FLEET: Format = {
  findSettings(mapping, root) {
    const helm = getChild(mapping, 'helm')
    const customizations = getChild(root, 'targetCustomizations')
    if (!helm || (mapping !== root && !(customizations && listItems(customizations).includes(mapping))))
      return undefined
    const settings = [helm, mapping, getChild(root, 'helm'), root]
    return findText(settings, ['repo']) ? undefined : settings
  },
  chart: ['chart'],
  defaultChart: '.',
  name: ['releaseName'],
  namespace: ['namespace', 'defaultNamespace'],
  valuesFiles: 'valuesFiles',
  values: {
    values: listKeysOfValues,
    templateValues: listDottedKeys,
    valuesFrom: node => listTexts(node).map(() => PLACEHOLDER),
  },
}

const ANSIBLE: Format = {
  findSettings(task) {
    const settings = getChild(task, 'kubernetes.core.helm') ?? getChild(task, 'community.kubernetes.helm')
    const isRemoved = findText([settings], ['release_state', 'state']) === 'absent'
    return settings && !isRemoved && !getChild(settings, 'chart_repo_url') ? [settings] : undefined
  },
  chart: ['chart_ref'],
  name: ['release_name', 'name'],
  namespace: ['release_namespace', 'namespace'],
  valuesFiles: 'values_files',
  values: {
    values: listKeysOfValues,
    release_values: listKeysOfValues,
    set_values: node => listItems(node).flatMap(item => listAssignedKeys(getChild(item, 'value') ?? item)),
  },
}

/** Before Drone 1.0, the settings of a plugin were fields of the step. */
const DRONE: Format = {
  findSettings(step) {
    const settings = [getChild(step, 'settings') ?? step]
    const mode = findText(settings, ['mode', 'helm_command']) ?? ''
    const installsNothing = /^(?:lint|uninstall|delete)$/.test(mode) || findText(settings, ['dry_run']) === 'true'
    return findText([step], ['image'])?.includes('helm') && !installsNothing ? settings : undefined
  },
  chart: ['chart'],
  name: ['release'],
  namespace: ['namespace'],
  valuesFiles: 'values_files',
  values: { values: listAssignedKeys, string_values: listAssignedKeys },
}

const findText = (mappings: readonly (Node | undefined)[], keys: readonly string[]): string | undefined =>
  keys.flatMap(key => mappings.flatMap(mapping => readText(getChild(mapping, key)) ?? []))[0]

function listReleasesIn(text: string, format: Format): WrittenRelease[] {
  return parseStream(text).documents.flatMap(({ document, offset }) =>
    listMappings(document.root).flatMap((mapping): WrittenRelease[] => {
      const settings = format.findSettings(mapping, document.root)
      const [ownSettings] = settings ?? []
      const chart = settings && (findText(settings, format.chart) ?? format.defaultChart)
      if (!settings || !ownSettings || !chart) return []
      const readField = (key: string, read: (node: Node) => string[]) =>
        [getChild(ownSettings, key) ?? []].flat().flatMap(read)
      const ownText = document.text.slice(mapping.start, mapping.end)
      return [
        {
          span: { start: offset + ownSettings.start, end: offset + ownSettings.end },
          // An alias can take its value from anywhere in the document.
          text: ownText.includes('*') ? document.text : ownText,
          chart,
          name: findText(settings, format.name),
          namespace: findText(settings, format.namespace),
          valuesFiles: readField(format.valuesFiles, listTexts).flatMap(paths => paths.split(',')),
          keys: Object.entries(format.values).flatMap(([key, listKeys]) => readField(key, listKeys)),
        },
      ]
    }),
  )
}

const YAML_FILE = /\.ya?ml$/

export const YAML_TOOLS: readonly UnevaluatedTool[] = [
  {
    name: 'Skaffold',
    fileName: YAML_FILE,
    words: /apiVersion: *["']?skaffold\//,
    bases: ['folder', 'root'],
    // Further flags for Helm, and the patches of a profile, can set any value.
    listReleases: text =>
      listReleasesIn(text, SKAFFOLD).map(release =>
        /--set|--values|path: *\S*\/helm\//.test(text) ? { ...release, text, keys: [PLACEHOLDER] } : release,
      ),
  },
  {
    name: 'Fleet',
    fileName: /(?:^|\/)fleet\.ya?ml$/,
    words: /helm:/,
    bases: ['folder'],
    listReleases: text => listReleasesIn(text, FLEET),
  },
  {
    name: 'Ansible',
    fileName: YAML_FILE,
    words: /kubernetes(?:\.core)?\.helm:/,
    bases: ['folder', 'root'],
    // ".///" replaces the variable at the same length, so that the offsets stay the same.
    listReleases: text =>
      listReleasesIn(
        text.replace(/\{\{ *playbook_dir *\}\}/g, name => '.'.padEnd(name.length, '/')),
        ANSIBLE,
      ),
  },
  {
    name: 'Drone',
    fileName: /(?:^|\/)\.drone\.ya?ml$/,
    words: /helm/,
    bases: ['folder'],
    listReleases: text => listReleasesIn(text, DRONE),
  },
]
