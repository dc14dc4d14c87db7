/** The fallback for pipelines and programs without a reader, such as those of Jenkins, Azure Pipelines and CircleCI. */

import { isProgramFileName } from '../../base/file-names.ts'
import { deref, fieldOf, fieldsOf } from '../../yaml/fields.ts'
import { parseStream } from '../../yaml/parse/stream.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import type { MappingNode, Node, Span } from '../../yaml/tree.ts'
import { listMappings } from '../../yaml/walk.ts'
import { blankCommentLines, describeWithDefinitions } from '../unevaluated-text.ts'
import { listHelmCommands } from './command-lines.ts'
import { type CommandLine, listCommandLines } from './program-strings.ts'
import type { UnevaluatedTool, WrittenRelease } from './tool.ts'

const CREATES_CLUSTER = /\b(?:kind\W{1,4}create\W{1,4}cluster|k3d\W{1,4}cluster\W{1,4}create|minikube\W{1,4}start)\b/

/** Many manifests have the word Helm in a label, and are not worth parsing. */
export const HELM_IN_YAML =
  /helm\w{0,9}[)}"',]*[\s\\]+(?:-.{0,200}?[\s\\]+|secrets )?["']?(?:install|upgrade)\b|HelmDeploy@|[-_]helm[-_]chart:/i

/** The fields in which CI systems and task runners have shell code. */
const CODE_FIELD =
  /^(?:\w*script|run|commands?|cmds?|args|bash|sh|(?:ansible\.builtin\.)?shell|pwsh|powershell|inline)$/i

type ReadInput = (...names: string[]) => string

const toFlag = (flag: string, value: string): string => (value === '' ? '' : `${flag} ${value}`)

const toFlags = (flag: string, lines: string): string =>
  lines
    .split('\n')
    .map(line => toFlag(flag, line.trim()))
    .join(' ')

/** The steps that stand for a helm command: the task of Azure Pipelines, and the commands of CircleCI's orb. */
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
]

function readField(node: Node, key: string): string {
  const mapping = deref(node)
  const value = mapping?.type === 'mapping' ? deref(fieldOf(mapping, key)?.value) : undefined
  return value?.type === 'scalar' ? restoreTemplates(value.text) : ''
}

/** The parser would take an expression such as ${{ parameters.a }} for a template, and drop its text. */
const hideTemplates = (text: string): string => text.replace(/(?<=\$)\{\{([^{}]*)\}\}/g, '(($1))')

const restoreTemplates = (text: string): string => text.replace(/(?<=\$)\(\(([^()]*)\)\)/g, '{{$1}}')

/** A list has either one command in each item, or the words of one command. */
function listCodeOfField(value: Node): CommandLine[] {
  const node = deref(value)
  const items = node?.type === 'sequence' ? node.items.map(item => deref(item.value)) : [node]
  const lines = items.flatMap(item =>
    item?.type === 'scalar' ? { code: restoreTemplates(item.text), span: item } : [],
  )
  return lines[0]?.code === 'helm' ? [{ code: lines.map(({ code }) => code).join(' '), span: value }] : lines
}

function listCodeOfMapping(mapping: MappingNode): CommandLine[] {
  const ofSteps = HELM_STEPS.flatMap(({ findInputs, toArguments }) => {
    const inputs = findInputs(mapping)
    if (!inputs) return []
    const words = toArguments((...names) => names.map(name => readField(inputs, name)).find(Boolean) ?? '')
    return { code: ['helm', ...words].join(' ').replaceAll('\n', ' '), span: mapping }
  })
  const fields = fieldsOf(mapping).all.filter(({ key }) => CODE_FIELD.test(key))
  return [...ofSteps, ...fields.flatMap(({ value }) => listCodeOfField(value))]
}

const contains = (outer: Span, inner: Span): boolean => outer.start <= inner.start && inner.end <= outer.end

function listCodeOfYaml(text: string): CommandLine[] {
  return parseStream(hideTemplates(text)).documents.flatMap(({ document, offset }) => {
    const mappings = listMappings(document.root)
    const testJobs = (CREATES_CLUSTER.test(document.text) ? mappings : [])
      .flatMap(mapping => fieldsOf(mapping).all.filter(({ key }) => key === 'steps' || CODE_FIELD.test(key)))
      .map(({ value }) => value)
      .filter(({ start, end }) => CREATES_CLUSTER.test(blankCommentLines(document.text.slice(start, end))))
    return mappings
      .flatMap(listCodeOfMapping)
      .filter(({ code, span }) => /helm/i.test(code) && !testJobs.some(job => contains(job, span)))
      .map(({ code, span }) => ({ code, span: { start: offset + span.start, end: offset + span.end } }))
  })
}

/** Of a Jenkinsfile, only the stage that creates a cluster is a test, because a later stage can deploy. */
function listCodeOfProgram(text: string): CommandLine[] {
  const stages = text.split(/(?=\bstage ?\()/)
  const isTest = (stage: string) => CREATES_CLUSTER.test(blankCommentLines(stage))
  return listCommandLines(stages.map(stage => (isTest(stage) ? stage.replace(/helm/gi, '____') : stage)).join(''))
}

const listReleasesOfCode = (lines: readonly CommandLine[]): WrittenRelease[] =>
  lines.flatMap(({ code, span }) => listHelmCommands(code).map(command => ({ ...command, span })))

const FALLBACK = {
  bases: ['folder', 'root'],
  isFallback: true,
  // The text of a variable is in a command's text, but that of another expression is not.
  describe: (texts, fileText) => (texts.some(hasPlaceholder) ? fileText : describeWithDefinitions(texts, fileText)),
} satisfies Partial<UnevaluatedTool>

export const PIPELINE_TOOLS: readonly UnevaluatedTool[] = [
  {
    ...FALLBACK,
    name: 'a helm command',
    fileName: { test: isProgramFileName },
    words: /helm/i,
    listReleases: text => listReleasesOfCode(listCodeOfProgram(text)),
  },
  {
    ...FALLBACK,
    name: 'a helm command',
    fileName: /\.ya?ml$/,
    words: HELM_IN_YAML,
    listReleases: text => listReleasesOfCode(listCodeOfYaml(text)),
  },
]
