import assert from 'node:assert/strict'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { readArguments } from '../../server/src/cli/arguments.ts'
import { DEPLOYMENT_OPTIONS, deploymentSources } from '../../server/src/cli/deployment.ts'
import { NAMESPACE_OPTION } from '../../server/src/cli/options.ts'
import type { Deployment } from '../../server/src/config/deployments.ts'
import type { Reach, SourceText, Workspace } from '../../server/src/index.ts'
import { allowedPortsInWords } from '../../server/src/output/connections/words.ts'
import { mainRequest, parseRequest } from '../../server/src/request/parse-request.ts'

/** A question about a project (cases/projects/README.md). */
export interface Question {
  id: string
  command: 'explain' | 'reach' | 'check'
  args: string[]
  because: string
  request?: string
  allowed?: boolean | 'depends' | (boolean | 'depends')[]
  dependsOn?: string[]
  says?: string[]
  saysNot?: string[]
  of?: string
  reachedBy?: Reached
  reaches?: Reached
  problem?: { rule?: string | string[]; severity?: string; file?: string }
  reported?: boolean
}

interface Reached {
  workloads: Record<string, string>
  unseen: string
  unseenAtMost?: string
  addresses?: Record<string, string>
}

const folder = new URL('../cases/projects/', import.meta.url)

export interface Project {
  name: string
  /** The folder of its files. */
  files: URL
  questions: Question[]
}

export const projects: readonly Project[] = readdirSync(folder)
  .filter(name => !name.includes('.'))
  .map(name => ({
    name,
    files: new URL(`${name}/files/`, folder),
    questions: JSON.parse(readFileSync(new URL(`${name}/questions.json`, folder), 'utf8')).questions,
  }))

/** The options and paths of a question. */
export const argumentsOf = ({ args }: Question) =>
  readArguments(args, { ...NAMESPACE_OPTION, ...DEPLOYMENT_OPTIONS, preset: { type: 'string', multiple: true } })

/** What kustomize or Helm renders for a question, each with the name of its recording. */
export function renderedDeployments(project: Project, question: Question): { name: string; deployment: Deployment }[] {
  const { values } = argumentsOf(question)
  return deploymentSources({ ...values, external: true }).map(({ deployment }) => ({
    name: [project.name, ...Object.values(deployment).flat()].filter(Boolean).join(' '),
    deployment,
  }))
}

/** Asks the workspace, and compares the answer. */
export function ask(question: Question, workspace: Workspace): void {
  if (question.command === 'explain') assertAnswer(question, workspace)
  else if (question.command === 'check') assertProblem(question, workspace)
  else assertReach(question, workspace.reach({ workload: question.of ?? '' }))
}

function assertAnswer(
  { request = '', allowed, dependsOn = [], says = [], saysNot = [] }: Question,
  workspace: Workspace,
): void {
  const asked = mainRequest(parseRequest(request)) ?? request
  const [answer] = workspace.explain(asked).filter(({ kind }) => kind === 'rbac' || kind === 'network-policy')
  assert(answer?.kind === 'rbac' || answer?.kind === 'network-policy')
  const { outcome, verdict } = answer
  assert([allowed].flat().includes(outcome.allowed), verdict)
  const text = JSON.stringify(answer).toLowerCase()
  for (const word of says) assert(text.includes(word.toLowerCase()), word)
  for (const word of saysNot) assert(!text.includes(word.toLowerCase()), word)
  if (outcome.allowed !== 'depends') return
  const reasons = outcome.dependsOn.join()
  assert.notEqual(reasons, '')
  for (const word of dependsOn) assert(reasons.includes(word), `${word} in ${reasons}`)
}

function assertProblem({ problem = {}, reported }: Question, workspace: Workspace): void {
  const { rule, severity, file } = problem
  const found = workspace
    .check()
    .filter(
      one =>
        [rule ?? one.rule].flat().includes(one.rule) &&
        one.severity === (severity ?? one.severity) &&
        one.uri === (file ?? one.uri),
    )
  assert.equal(found.length > 0, reported, found[0]?.message)
}

function assertReach({ reachedBy, reaches }: Question, found: Reach): void {
  const wanted = reachedBy ?? reaches
  assert(wanted)
  const portsWith = (i: number): string => {
    const number = reachedBy ? found.matrix[i]?.[0] : found.matrix[0]?.[i]
    const verdict = found.verdicts[number ?? -1]
    return verdict === undefined || verdict.allowed === 'none' ? 'no port' : allowedPortsInWords(verdict)
  }
  const own = found.ends[0]
  const workloads = found.ends.flatMap((end, i) =>
    end.type === 'workload' && i > 0 && portsWith(i) !== 'no port' ? [[end.title, portsWith(i)]] : [],
  )
  assert.deepEqual(Object.fromEntries(workloads), wanted.workloads)
  assert(own?.type === 'workload')
  const unseen = found.ends.flatMap((end, i) => (end.type === 'others' ? portsWith(i).split(', ') : []))
  const ports = new Set(unseen.filter(port => port !== 'no port'))
  const least = wanted.unseen.split(', ').filter(port => port !== 'no port')
  const most = (wanted.unseenAtMost ?? wanted.unseen).split(', ')
  for (const port of least) assert(ports.has(port), `${port} of pods that no file shows`)
  for (const port of ports) assert(most.includes(port), `${port} of pods that no file shows`)
  const outside = own.outside[reachedBy ? 'from' : 'to']
  for (const expected of Object.values(wanted.addresses ?? {})) {
    assert.equal(expected, 'no port')
    assert(outside.every(({ verdict }) => found.verdicts[verdict]?.allowed === 'none'))
  }
}

export function textsIn(path: string, folder: URL): SourceText[] {
  const at = new URL(path, folder)
  if (statSync(at).isDirectory()) {
    return readdirSync(at).flatMap(name => textsIn(path === '.' ? name : `${path}/${name}`, folder))
  }
  return /\.(?:ya?ml|tpl)$/.test(path) ? [{ uri: path, text: readFileSync(at, 'utf8') }] : []
}
