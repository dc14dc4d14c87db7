/** Compares `diff` with the verdicts of `explain` in two versions. If a verdict differs, `diff` must not say "No change". */
import { runSync } from '../../../server/src/base/task.ts'
import { explainInput } from '../../../server/src/features/query/explain.ts'
import { listConnections } from '../../../server/src/features/query/reach.ts'
import type { Explanation } from '../../../server/src/index.ts'
import { runIn } from '../cli/in-process.ts'
import { isNamedEnd, PUBLIC_ADDRESS } from './connections.ts'
import { type OpenFolder, openFolder } from './open-folder.ts'
import { chooseQuestions, formatRequest, sampleSubjects } from './rbac-questions.ts'

/** The folders of two versions. */
export interface Versions {
  readonly before: string
  readonly after: string
}

/** These are also asked about files without a binding, such as an audit policy. */
const USUAL_REQUESTS = ['get secrets -n default --as someone', 'create pods -n default --as someone']

const QUESTIONS_PER_KIND = 3
const WORKLOADS = 3

/** Without --fail-on, only "No change" has status 0. */
export const saysNoChange = async ({ before, after }: Versions): Promise<boolean> =>
  (await runIn(after, ['diff', '--baseline', before])).status === 0

/** Asks both versions the requests that either of them suggests, and describes each verdict that differs. */
export async function listChangedVerdicts(versions: Versions): Promise<string[]> {
  const [before, after] = [await openFolder(versions.before), await openFolder(versions.after)]
  if (!before || !after) return []
  const requests = new Set([...USUAL_REQUESTS, ...[before, after].flatMap(chooseRequests)])
  return [...requests].flatMap(request => {
    const [earlier, later] = [before, after].map(({ snapshot, options }) => explainInput(request, snapshot, options))
    return (earlier ?? []).flatMap(answer => {
      const other = later?.find(({ kind }) => kind === answer.kind)
      if (!other || formatHeadline(answer) === formatHeadline(other)) return []
      return `whichrule explain "${request}" said:\n  ${answer.verdict}\nand now says:\n  ${other.verdict}`
    })
  })
}

function chooseRequests(folder: OpenFolder): string[] {
  const apiRequests = chooseQuestions(folder, QUESTIONS_PER_KIND).flatMap(({ request, namespace, subjects }) =>
    sampleSubjects(subjects).map(subject => formatRequest(request, namespace, subject)),
  )
  const workloads = runSync(listConnections(folder.snapshot, folder.options)).ends.filter(isNamedEnd)
  const ends = [...workloads.slice(0, WORKLOADS).map(({ title }) => title), PUBLIC_ADDRESS]
  return [...apiRequests, ...ends.flatMap(from => ends.flatMap(to => (from === to ? [] : `${from} -> ${to}`)))]
}

/** The names of the installations and the reasons are no part of a verdict. */
const formatHeadline = ({ word, likely, extent, table = [] }: Explanation): string =>
  JSON.stringify([word, likely, extent, table.map(({ verdict }) => verdict).sort()])
