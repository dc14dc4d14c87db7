/** The connections that open and close. */

import { flatMapTask, type Task } from '../../../base/task.ts'
import { forVersions } from '../../../objects/changes.ts'
import type { Compared, DiffDraft } from '../../diff.ts'
import { neededConnections } from '../allow/needed.ts'
import { namespacesWithPolicies } from '../evaluate/policies.ts'
import { evaluatorFor } from '../policy-of.ts'
import { createViews } from './allowed-peers.ts'
import { endClasses, type NetworkVersion } from './ends.ts'
import { entriesOf } from './entries.ts'
import { createGapFinder } from './gaps.ts'
import { notCompared } from './not-compared.ts'
import { changedRows } from './rows.ts'
import { createInfluences } from './suspects.ts'
import { workloadEntries } from './workload-changes.ts'

export function* connectionChanges({ changes, except, ...compared }: Compared): Task<DiffDraft> {
  const versions = forVersions(version => networkVersion(compared[version]))
  const wanted = neededConnections(except, versions.before.cluster, versions.before.namespaces)
  const comparison = { ...versions, changes, influences: createInfluences(versions, changes), wanted }
  const ends = endClasses(
    comparison,
    wanted.flatMap(({ from, to }) => [from, to]),
  )
  const kept = ends.filter(({ onlyIn }) => !onlyIn)
  const views = createViews(ends, versions)
  const { gapsOf, notes } = createGapFinder(versions.after.cluster.gaps)
  const rows = yield* changedRows(kept, comparison)
  const connections = [
    ...(yield* entriesOf(rows, { ...comparison, kept, views, gapsOf })),
    ...(yield* flatMapTask(ends, end => workloadEntries(end, views, changes))),
  ]
  return { connections, notCompared: notCompared(versions, changes), notes: notes() }
}

const networkVersion = ({ objects, context }: Compared['after']): NetworkVersion => ({
  cluster: context.cluster,
  evaluator: evaluatorFor(objects, context),
  namespaces: namespacesWithPolicies(objects),
})
