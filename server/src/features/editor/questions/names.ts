import type { RequestPart } from '../../../analyzers/contract/editing.ts'
import { analyzers } from '../../../analyzers/index.ts'
import { createCheckContext, type FeatureOptions } from '../../../workspace/feature-options.ts'
import type { Snapshot } from '../../../workspace/snapshot/snapshot.ts'

/** The users, groups or namespaces in the files. */
export function listRequestNames(snapshot: Snapshot, part: RequestPart, { deployed }: FeatureOptions): string[] {
  const named = analyzers.flatMap(analyzer =>
    analyzer.editing.requestNames(part, createCheckContext({ snapshot, deployed }, analyzer)),
  )
  if (part !== 'Namespace') return named
  const { namespaces, workloads } = (deployed?.cluster ?? snapshot.written)().manifests
  return [...namespaces.keys(), ...workloads.map(({ namespace }) => namespace), ...named]
}
