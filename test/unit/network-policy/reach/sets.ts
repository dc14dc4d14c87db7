import { readdirSync, readFileSync } from 'node:fs'
import type { SourceText } from '../../../../server/src/index.ts'
import { withEndTypes } from '../../../../server/src/request/line/connection.ts'
import type { CaseSet, ConnectionCase } from '../connection-cases.ts'

export interface ReadSet extends CaseSet {
  texts: SourceText[]
}

/** Cases adapted from other projects' tests, or written for this project. */
export const REACHABILITY = new URL('../../../cases/network-policy/reachability/', import.meta.url)
const SCENARIOS = new URL('../../../cases/network-policy/scenarios/', import.meta.url)

export function reachabilitySets(): ReadSet[] {
  const files = readdirSync(new URL('cases/', REACHABILITY))
  return files.map(file => withPluginDoubts(withTexts(read(new URL(`cases/${file}`, REACHABILITY)), REACHABILITY)))
}

/** Kubernetes' own test expects that an ipBlock of the pod x/a matches a pod. With Cilium's default options, it does not. */
function withPluginDoubts(set: ReadSet): ReadSet {
  const isByIpBlock = ({ from, expect }: ConnectionCase) =>
    set.id === 'k8s-e2e-cidr-egress' &&
    expect.allowed &&
    from.type === 'pod' &&
    from.namespace === 'x' &&
    from.podName === 'a'
  const dependsOn = ['whether an ipBlock matches pods']
  return {
    ...set,
    cases: set.cases.map(one => (isByIpBlock(one) ? { ...one, expect: { ...one.expect, dependsOn } } : one)),
  }
}

export const scenarioSets = (): ReadSet[] =>
  read<CaseSet[]>(new URL('cases.json', SCENARIOS)).map(set => withTexts(set, SCENARIOS))

const withTexts = (set: CaseSet, folder: URL): ReadSet => ({
  ...set,
  // Like a request document, a table leaves out the types of its ends.
  cases: set.cases.map(one => withEndTypes(one) as ConnectionCase),
  texts: set.manifestFiles.map(uri => ({ uri, text: readFileSync(new URL(uri, folder), 'utf8') })),
})

const read = <T = CaseSet>(file: URL): T => JSON.parse(readFileSync(file, 'utf8')) as T
