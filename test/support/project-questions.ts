import assert from 'node:assert/strict'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { Explanation, Holders, Problem, Reach, SourceText } from '../../server/src/index.ts'
import { formatAllowedPorts } from '../../server/src/output/connections/words.ts'
import { runIn } from './cli/in-process.ts'

/** A question about a project (cases/projects/README.md). */
export interface Question {
  id: string
  command: 'explain' | 'permissions' | 'reach' | 'check'
  args: string[]
  because: string
  request?: string
  allowed?: boolean | 'depends' | 'fails' | (boolean | 'depends')[]
  dependsOn?: string[]
  byTarget?: Record<string, boolean>
  holders?: string[]
  says?: string[]
  saysNot?: string[]
  of?: string
  reachedBy?: Reached
  reaches?: Reached
  problem?: { rule?: string | string[]; severity?: string | string[]; file?: string | string[] }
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

type Run = (...options: string[]) => ReturnType<typeof runIn>

/** Asks the command line, and compares the answer. */
export async function ask(question: Question, project: Project): Promise<void> {
  const { command, args, request, of, says = [], saysNot = [], byTarget = {} } = question
  const asked = [...(request ? ['--request', request] : []), ...(of ? ['--workload', of] : [])]
  const runWith: Run = (...options) => runIn(fileURLToPath(project.files), [command, ...asked, ...options, ...args])
  const words = [...says, ...Object.keys(byTarget)]
  if (words.length + saysNot.length > 0) {
    const { stdout, stderr } = await runWith()
    const text = (stdout + stderr).toLowerCase()
    for (const word of words) assert(text.includes(word.toLowerCase()), `${word} in ${text}`)
    for (const word of saysNot) assert(!text.includes(word.toLowerCase()), `${word} in ${text}`)
  }
  if (command === 'explain') return assertAnswer(question, runWith)
  const { stdout, stderr, status } = await runWith('--format', 'json')
  assert.notEqual(status, 2, stderr)
  if (command === 'check') assertProblem(question, JSON.parse(stdout).problems)
  else if (command === 'permissions') assertHolders(question, JSON.parse(stdout))
  else assertReach(question, JSON.parse(stdout))
}

/** The answer about the connection, or about the main request to the API server. */
async function answerOf(runWith: Run, ...options: string[]) {
  const { stdout, stderr, status } = await runWith('--format', 'json', ...options)
  const lines: { main?: true; explanations: Explanation[] }[] = stdout.match(/.+/g)?.map(line => JSON.parse(line)) ?? []
  const { explanations = [] } = lines.find(({ main }) => main) ?? lines[0] ?? {}
  const answer = explanations.find(one => one.kind === 'rbac' || one.kind === 'network-policy')
  const allowed = answer?.outcome.allowed ?? 'fails'
  assert.equal(status === 0, answer !== undefined, stdout + stderr)
  return { answer, allowed, text: answer?.verdict ?? stderr }
}

async function assertAnswer({ allowed: wanted, dependsOn = [], byTarget = {} }: Question, runWith: Run) {
  const { answer, allowed, text } = await answerOf(runWith)
  assert(
    [wanted].flat().some(one => one === allowed),
    text,
  )
  if (answer?.outcome.allowed === 'depends') {
    const reasons = answer.outcome.dependsOn.join()
    assert.notEqual(reasons, '')
    for (const word of dependsOn) assert(reasons.includes(word), `${word} in ${reasons}`)
  }
  for (const [word, value] of Object.entries(byTarget)) {
    const name = answer?.targets.find(one => one.includes(word))
    assert(name, `${word} in ${answer?.targets}`)
    assert.equal((await answerOf(runWith, '--target', name)).allowed, value, name)
  }
}

function assertHolders({ holders: wanted = [] }: Question, { holders }: Holders): void {
  const names = holders.map(({ kind, namespace, name }) => `${kind} ${namespace && `${namespace}/`}${name}`)
  assert.deepEqual(new Set(names), new Set(wanted))
}

function assertProblem({ problem = {}, reported }: Question, problems: readonly Problem[]): void {
  const { rule, severity, file } = problem
  const found = problems.filter(
    one =>
      [rule ?? one.rule].flat().includes(one.rule) &&
      [severity ?? one.severity].flat().includes(one.severity) &&
      [file ?? one.uri].flat().includes(one.uri),
  )
  assert.equal(found.length > 0, reported, found[0]?.message)
}

function assertReach({ reachedBy, reaches }: Question, found: Reach): void {
  const wanted = reachedBy ?? reaches
  assert(wanted)
  const portsWith = (i: number): string => {
    const number = reachedBy ? found.matrix[i]?.[0] : found.matrix[0]?.[i]
    const verdict = found.verdicts[number ?? -1]
    return verdict === undefined || verdict.allowed === 'none' ? 'no port' : formatAllowedPorts(verdict)
  }
  const own = found.ends[0]
  const workloads = found.ends.flatMap((end, i) =>
    end.type === 'workload' && !end.podLabels && i > 0 && portsWith(i) !== 'no port' ? [[end.title, portsWith(i)]] : [],
  )
  assert.deepEqual(Object.fromEntries(workloads), wanted.workloads)
  assert(own?.type === 'workload')
  const unseen = found.ends.flatMap((end, i) =>
    end.type === 'others' || end.podLabels ? portsWith(i).split(', ') : [],
  )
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
