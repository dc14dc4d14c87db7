/** Do the real programs accept the examples of the rule pages, unless Whichrule says that they do not? */
import assert from 'node:assert/strict'
import { onTestFinished, test } from 'vitest'
import { type Container, findStartError, writeContainer } from './audit/server-start.ts'
import { type Comparison, compare } from './comparison.ts'
import { type Cluster, type ClusterOptions, startCluster } from './control-plane/cluster.ts'
import { kubernetesVersion } from './control-plane/programs.ts'
import { findApplyErrors } from './rule-examples/apply-examples.ts'
import { findBusyProcesses } from './rule-examples/busy-processes.ts'
import { createFlagContainer, createPolicyContainer, isPlainPolicy, mergeExamples } from './rule-examples/containers.ts'
import { type Category, type Example, examples, predictRejection } from './rule-examples/examples.ts'

const selectExamples = (...categories: Category[]): Example[] =>
  examples.filter(({ category }) => categories.includes(category))

async function startForTest(options?: ClusterOptions): Promise<Cluster> {
  const cluster = await startCluster(options)
  onTestFinished(cluster.stop)
  return cluster
}

const isExpectedToPass = (example: Example): boolean => predictRejection(example, kubernetesVersion) === undefined

/** It is correct for the version of its page, but has a field that this server lacks. The server must then reject it. */
const needsNewerVersion = (example: Example): boolean =>
  example.isCorrect && !isExpectedToPass(example) && predictRejection(example, example.version) === undefined

const describeResult = (error: string | undefined): string => (error === undefined ? 'accepted' : `rejected: ${error}`)

function compareErrors(selected: readonly Example[], errors: ReadonlyMap<Example, string>): Comparison {
  assert(errors.size >= 3 && errors.size < selected.length / 2, `${errors.size} of ${selected.length} are rejected.`)
  const differences = selected.flatMap(example => {
    const [predicted, error] = [predictRejection(example, kubernetesVersion), errors.get(example)]
    const mustPass = example.isCorrect && !needsNewerVersion(example)
    if (error === undefined ? predicted === undefined : predicted !== undefined && !mustPass) return []
    return {
      case: example.title,
      whichrule: describeResult(predicted),
      real: describeResult(error),
      input: example.text,
    }
  })
  return { cases: selected.length, differences }
}

test('real programs can read most examples of the rule pages', async ({ annotate }) => {
  const categories = [...new Set(examples.map(({ category }) => category))]
  const counts = categories.map(category => `${category}: ${selectExamples(category).length}`)
  const newer = selectExamples('objects').filter(needsNewerVersion).length
  await annotate(`${examples.length} examples. ${counts.join(', ')}. ${newer} correct objects need a newer version.`)
  assert(selectExamples('objects', 'audit policy', 'flags').length >= 0.9 * examples.length)
})

compare('kubectl applies the objects of the rule pages', async () => {
  const selected = selectExamples('objects')
  return compareErrors(selected, await findApplyErrors(await startForTest(), selected))
})

interface Setup {
  readonly container: Container
  readonly members: readonly Example[]
}

/** Many examples are the same for the server. Those with flags get `policy`. */
function groupByContainer(selected: readonly Example[], policy: string): Setup[] {
  const setups = new Map<string, Setup>()
  for (const example of selected) {
    const container =
      example.category === 'flags' ? createFlagContainer(example, policy) : createPolicyContainer(example.text)
    const key = JSON.stringify(container)
    setups.set(key, { container, members: [...(setups.get(key)?.members ?? []), example] })
  }
  return [...setups.values()]
}

const selectPlainPolicies = (): Example[] =>
  selectExamples('audit policy').filter(isPlainPolicy).filter(isExpectedToPass)

compare('kube-apiserver starts with the policies and flags of the rule pages', async () => {
  const selected = selectExamples('audit policy', 'flags')
  const plain = selectPlainPolicies()
  // They are only tried one by one if the server rejects them together.
  const accepted = (await findStartError(createPolicyContainer(mergeExamples(plain)))) === undefined ? plain : []
  const remaining = selected.filter(example => !accepted.includes(example))
  const errors = new Map<Example, string>()
  for (const { container, members } of groupByContainer(remaining, mergeExamples([]))) {
    const error = await findStartError(container)
    if (error !== undefined) for (const example of members) errors.set(example, error)
  }
  return compareErrors(selected, errors)
})

compare('kube-apiserver stays idle with the correct examples', async () => {
  const policies = selectPlainPolicies().filter(({ isCorrect }) => isCorrect)
  const flags = selectExamples('flags').filter(example => example.isCorrect && isExpectedToPass(example))
  const setups = groupByContainer(flags, mergeExamples(policies))
  assert(setups.length > 0, 'No example has flags.')
  // If one fails, the others are still awaited, so that they can be stopped.
  const started = await Promise.allSettled(
    setups.map(({ container }) => startForTest({ flags: folder => writeContainer(folder, container) })),
  )
  const pids = started.map(result => {
    if (result.status === 'rejected') throw result.reason
    return result.value.apiServer.child.pid ?? assert.fail('kube-apiserver has no process.')
  })
  const busy = await findBusyProcesses(pids)
  const differences = setups
    .filter((_, i) => busy[i])
    .flatMap(({ members }) => members)
    .map(({ title, text }) => ({ case: title, whichrule: 'correct', real: 'uses a whole core', input: text }))
  return { cases: policies.length + flags.length, differences }
})
