/** Finds shell code in the YAML of tools without a reader, such as Azure Pipelines, CircleCI, Task and Ansible. */

import { deref, fieldOf, fieldsOf } from '../../yaml/fields.ts'
import { cutDocuments } from '../../yaml/parse/cut.ts'
import { parseDocument } from '../../yaml/parse/parse-document.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import type { MappingNode, Node, Span } from '../../yaml/tree.ts'
import { listMappings } from '../../yaml/walk.ts'
import { blankCommentLines } from '../unevaluated-text.ts'
import type { CodePiece } from './program-strings.ts'
import { HELM_COMMAND } from './programs.ts'

export const CREATES_CLUSTER =
  /\b(?:kind\W{1,4}create\W{1,4}cluster|k3d\W{1,4}cluster\W{1,4}create|minikube\W{1,4}start)\b/

/** Many manifests have the word Helm in a label, and are not worth parsing. */
export const HELM_IN_YAML =
  /helm\w{0,9}[)}"',]*[\s\\]+(?:-.{0,200}?[\s\\]+|secrets )?["']?(?:install|upgrade)\b|helm template .{0,500}\| *kubectl|\bhelm(?:["']?\s+|[\s\S]{0,200}?args:\s+)[-[] ?["']?(?:install|upgrade)|HelmDeploy@|[-_]helm[-_]chart:/i

/** The fields that have text for people. */
const PROSE_FIELD =
  /name$|title|desc|summary|message|msg|placeholder|help|usage|example|note|comment|readme|doc|text|body|footer|header|changelog|label|prompt|answer|annotations|install.?command|^(?:it|value|data|content)$/i

/** The key of a list can also be the name of a task, such as "default" or "docs". */
const PROSE_LIST = /example|usage|notes|help|description|instruction/i

/** The fields that tools run, or whose fields they run. Any other field can have either code or text. */
const CODE_FIELD =
  /run|script|cmd|command|exec|shell|args|entrypoint|inline|step|task|hook|pipeline|^(?:(?:ba|pw)?sh|raw|source|helm|do|deploy|install)$|^(?:before|after|pre|post)/i

type ReadInput = (...names: string[]) => string

const toFlag = (flag: string, value: string): string => (value === '' ? '' : `${flag} ${value}`)

const toFlags = (flag: string, lines: string): string =>
  lines
    .split('\n')
    .map(line => toFlag(flag, line.trim()))
    .join(' ')

/** The steps that stand for a helm command: the task of Azure Pipelines, the commands of CircleCI's orb, and actions. */
const HELM_STEPS: readonly {
  findInputs(step: MappingNode): Node | undefined
  toArguments(read: ReadInput): string[]
}[] = [
  {
    findInputs: step => (/^HelmDeploy@/.test(readField(step, 'task')) ? fieldOf(step, 'inputs')?.value : undefined),
    toArguments: read => [
      read('command'),
      read('releaseName') || '$RELEASE',
      read('chartPath', 'chartName'),
      toFlag('-n', read('namespace')),
      toFlags('-f', read('valueFile')),
      toFlags('--set', read('overrideValues')),
      read('arguments'),
    ],
  },
  {
    findInputs: step =>
      fieldsOf(step).all.find(({ key }) => /\/(?:install|upgrade)[-_]helm[-_]chart$/.test(key))?.value,
    toArguments: read => [
      'upgrade',
      read('release_name', 'release-name') || '$RELEASE',
      read('chart'),
      toFlag('-n', read('namespace')),
      toFlag('-f', read('values')),
      toFlag('--set', read('values_to_override', 'values-to-override')),
    ],
  },
  {
    // Any action of GitHub that gets a chart and values. Each has its own syntax for these.
    findInputs(step) {
      const inputs = deref(fieldOf(step, 'with')?.value)
      const keys = inputs?.type === 'mapping' ? fieldsOf(inputs).all.map(({ key }) => key) : []
      return /helm|bake/i.test(readField(step, 'uses')) && keys.some(key => /value|override/i.test(key))
        ? inputs
        : undefined
    },
    toArguments: read => [
      'upgrade',
      read('release', 'releaseName', 'release-name', 'name') || '$RELEASE',
      read('chart', 'helmChart', 'chart-path', 'chart_path') || '--help',
      toFlag('-n', read('namespace')),
      `--${PLACEHOLDER}`,
    ],
  },
]

function readField(node: Node, key: string): string {
  const mapping = deref(node)
  const value = mapping?.type === 'mapping' ? deref(fieldOf(mapping, key)?.value) : undefined
  return value?.type === 'scalar' ? restoreTemplates(value.text) : ''
}

/** The parser would take an expression such as ${{ parameters.a }} or ${A} for a template, and drop its text. */
const hideTemplates = (text: string): string =>
  text.replace(/\{\{([^{}]*)\}\}/g, '\ue015($1)\ue015').replaceAll('$', '\ue016')

const restoreTemplates = (text: string): string =>
  text.replace(/\ue015\(([^\ue015]*)\)\ue015/g, '{{$1}}').replaceAll('\ue016', '$')

/** A list has either one command in each item, or the words of one command. */
function listCodeOfField(value: Node, isForHelm: boolean): CodePiece[] {
  const node = deref(value)
  const items = node?.type === 'sequence' ? node.items.map(item => deref(item.value)) : [node]
  const lines = items.flatMap(item =>
    item?.type === 'scalar' ? { code: restoreTemplates(item.text), span: item } : [],
  )
  const words = [
    ...(isForHelm && /^(?:install|upgrade)$/.test(lines[0]?.code ?? '') ? ['helm'] : []),
    ...lines.map(({ code }) => code),
  ]
  return words[0] === 'helm' ? [{ code: words.join(' '), span: value }] : lines
}

/** With `hasTasks`, the keys are the names of tasks. */
export function listCodeOfMapping(mapping: MappingNode, hasTasks = false): CodePiece[] {
  const ofSteps = HELM_STEPS.flatMap(({ findInputs, toArguments }) => {
    const inputs = findInputs(mapping)
    if (!inputs) return []
    const words = toArguments((...names) => names.map(name => readField(inputs, name)).find(Boolean) ?? '')
    return { code: ['helm', ...words].join(' ').replaceAll('\n', ' '), span: mapping }
  })
  const isParameter = fieldOf(mapping, 'description') !== undefined || fieldOf(mapping, 'type') !== undefined
  const fields = fieldsOf(mapping)
    .all.filter(({ key, value }) => !(deref(value)?.type === 'sequence' ? PROSE_LIST : PROSE_FIELD).test(key))
    .filter(({ key }) => key !== 'default' || !isParameter)
  const isForHelm = ['name', 'image'].some(key => readField(mapping, key).includes('helm'))
  const ofFields = fields.flatMap(({ key, value }) =>
    listCodeOfField(value, isForHelm).map(piece => ({
      ...piece,
      mayBeText: !hasTasks && !CODE_FIELD.test(key) && !piece.code.startsWith('#!'),
    })),
  )
  return [...ofSteps, ...ofFields].filter(({ code }) => HELM_COMMAND.test(code))
}

const contains = (outer: Span, inner: Span): boolean => outer.start <= inner.start && inner.end <= outer.end

export function listCodeOfYaml(text: string): CodePiece[] {
  return [...cutDocuments(text)].flatMap(({ start: offset, end }) => {
    if (!HELM_IN_YAML.test(text.slice(offset, end))) return []
    const document = parseDocument(hideTemplates(text.slice(offset, end)), { templates: true })
    const mappings = listMappings(document.root)
    const fields = mappings.flatMap(mapping => fieldsOf(mapping).all)
    const tasks = new Set(fields.flatMap(({ key, value }) => (CODE_FIELD.test(key) ? [value] : [])))
    const testJobs = (CREATES_CLUSTER.test(document.text) ? fields : [])
      .filter(({ key }) => /^(?:steps|cmds|commands|script)$/.test(key))
      .map(({ value }) => value)
      .filter(({ start, end }) => CREATES_CLUSTER.test(blankCommentLines(document.text.slice(start, end))))
    return mappings
      .flatMap(mapping => listCodeOfMapping(mapping, tasks.has(mapping)))
      .filter(({ code, span }) => !CREATES_CLUSTER.test(code) && !testJobs.some(job => contains(job, span)))
      .map(({ span, ...piece }) => ({ ...piece, span: { start: offset + span.start, end: offset + span.end } }))
  })
}
