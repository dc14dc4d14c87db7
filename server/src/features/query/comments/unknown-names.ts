import type { Participant } from '../../../analyzers/contract/reads.ts'
import type { ExplainOptions } from '../../../api/explanation.ts'
import type { Request } from '../../../api/request.ts'
import type { Task } from '../../../base/task.ts'
import { ANY_POD } from '../../../request/connection.ts'
import { WELL_KNOWN_ENDS } from '../../../request/well-known-ends.ts'
import type { Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import { selectTargets } from '../../../workspace/target-selection/clusters.ts'
import { listParticipants } from '../../../workspace/target-selection/participants.ts'
import { hasParticipant } from '../../../workspace/target-selection/query.ts'
import { findAnsweringAnalyzers } from '../answers.ts'

/** Lists the service accounts and workloads that a request names, and that none of its installations has. */
export function* findUnknownNames(request: Request, snapshot: Snapshot, options: ExplainOptions): Task<string[]> {
  const participants = listParticipants(request)
  const named = 'isPodAssumed' in request ? [] : participants.filter(mustBeInFiles)
  if (named.length === 0) return []
  const analyzer = findAnsweringAnalyzers(request).at(-1)
  const { clusters } = yield* selectTargets(snapshot, { analyzer, request, participants }, options)
  const targets = clusters.flatMap(cluster => cluster.targets)
  return named
    .filter(participant => !targets.some(target => hasParticipant(target, participant)))
    .map(({ type, namespace, name }) => {
      const title = namespace ? `${namespace}/${name}` : name
      return `${type === 'account' ? 'service account' : 'workload'} ${title}`
    })
}

/** Labels, host names, users, the account "default" and the components of Kubernetes need no file. */
function mustBeInFiles({ type, namespace, name }: Participant): boolean {
  if (type === 'account') return name !== 'default'
  if (type !== 'pods' || name === undefined || name === ANY_POD) return false
  const wellKnown = WELL_KNOWN_ENDS.get(name)
  if (namespace === undefined) return !wellKnown && !name.includes('.')
  return namespace !== wellKnown?.namespace
}
