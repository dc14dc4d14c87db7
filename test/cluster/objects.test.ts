/** Does `kubectl apply` accept an object, at which fields does it reject it, and what does kube-apiserver store? */
import assert from 'node:assert/strict'
import { afterAll, beforeAll } from 'vitest'
import { asServed, check } from '../../server/src/index.ts'
import { seed } from '../support/amount.ts'
import { randomFrom } from '../support/random.ts'
import { compare } from './comparison.ts'
import { type Cluster, startCluster } from './control-plane/cluster.ts'
import { kubernetesVersion } from './control-plane/programs.ts'
import type { Difference } from './differences.ts'
import { type ApplyResult, applyDryRun } from './objects/apply.ts'
import { type Case, generateCases, listWrittenChanges, listWrittenFiles, storedObjects } from './objects/cases.ts'
import { findMisquoted, hasSameFields } from './objects/rejection.ts'
import { compareStored } from './objects/stored.ts'

let cluster: Cluster

beforeAll(async () => {
  // No file can know which namespaces exist, so the server does not check that.
  cluster = await startCluster({ flags: () => ['--disable-admission-plugins=NamespaceLifecycle'] })
  const { status, stderr } = await cluster.kubectl(['apply', '--filename=-'], { input: storedObjects })
  assert.equal(status, 0, stderr)
})

afterAll(() => cluster?.stop())

compare('objects', async () => {
  const random = randomFrom(seed)
  const creates = [...listWrittenFiles(), ...listWrittenChanges('create'), ...generateCases('create', 40, random)]
  const updates = [...listWrittenChanges('update'), ...generateCases('update', 20, random)]
  const differences = [...(await findDifferences(creates)), ...(await findDifferences(updates))]
  return { cases: creates.length + updates.length, differences }
})

async function findDifferences(cases: readonly Case[]): Promise<Difference[]> {
  const outcomes = await tryCases(cases)
  const accepted = outcomes.filter(({ isAccepted }) => isAccepted).length
  assert(Math.min(accepted, cases.length - accepted) > cases.length / 6, `${accepted} of ${cases.length} are accepted.`)
  const differing = outcomes.filter(({ differences }) => differences.length > 0)
  // A case with several changes is only reported if none of them alone causes that sort of difference.
  const parts = await tryCases(differing.flatMap(({ tried }) => tried.parts ?? []))
  return differing.flatMap(({ tried, differences }) => {
    const reduced = parts.filter(part => tried.parts?.includes(part.tried)).flatMap(part => part.differences)
    return [
      ...reduced,
      ...differences.filter(whole => !reduced.some(part => isAboutStorage(part) === isAboutStorage(whole))),
    ]
  })
}

const isAboutStorage = ({ real }: Difference): boolean => real.startsWith('stores ')

interface Outcome {
  readonly tried: Case
  readonly isAccepted: boolean
  readonly differences: readonly Difference[]
}

async function tryCases(cases: readonly Case[]): Promise<Outcome[]> {
  const texts = cases.map(({ text }) => text)
  return (await applyDryRun(cluster, texts)).map((result, index) => {
    const tried = cases[index] as Case
    const differences = compareResult(tried, result).map(answers => ({
      case: tried.name,
      ...answers,
      input: tried.text,
    }))
    return { tried, isAccepted: 'stored' in result, differences }
  })
}

function compareResult({ text, baseline }: Case, result: ApplyResult): Pick<Difference, 'whichrule' | 'real'>[] {
  const uri = 'file:///object.yaml'
  const options = { kubernetesVersion, baseline: baseline === undefined ? [] : [{ uri, text: baseline }] }
  const verdicts = check([{ uri, text }], options).flatMap(({ apiServer }) => (apiServer?.fatal ? apiServer : []))
  const paths = verdicts.map(({ path }) => path)
  const [served] = asServed(text, options)
  const whichrule = paths.length > 0 ? `rejected at ${[...new Set(paths)].join(', ')}` : served ? 'accepted' : 'skipped'
  if ('error' in result) {
    const isSame = paths.length > 0 && hasSameFields(result.error, paths)
    const answers = isSame ? findMisquoted(result.error, verdicts).map(message => `quotes ${message}`) : [whichrule]
    return answers.map(answer => ({ whichrule: answer, real: `rejected: ${result.error}` }))
  }
  if (paths.length > 0 || !served) return [{ whichrule, real: 'accepted' }]
  return compareStored(served.object, result.stored).map(({ path, predicted, stored }) => ({
    whichrule: `stores ${predicted} at ${path}`,
    real: `stores ${stored}`,
  }))
}
