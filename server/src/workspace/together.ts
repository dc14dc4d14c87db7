import type { AreTogether } from '../analyzers/context.ts'
import { memoize, memoizeByObject } from '../base/memoize.ts'
import { runSync } from '../base/task.ts'
import type { Deployment } from './deployments.ts'
import type { Snapshot } from './snapshot.ts'

const filesOf = memoizeByObject(({ resources }: Deployment) => new Set(resources.map(({ object }) => object.uri)))

/** For `snapshot.memo`. Objects are built anew for each deployment and namespace, so their files are compared. */
export function createTogetherTest(snapshot: Snapshot): AreTogether {
  const containing = memoize((uri: string) =>
    runSync(snapshot.deployments())
      .all.map(filesOf)
      .filter(files => files.has(uri)),
  )
  return (a, b) => a.uri === b.uri || containing(a.uri).some(files => files.has(b.uri))
}
