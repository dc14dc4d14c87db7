import {
  type WorkloadAtPosition,
  workloadAddress,
  workloadAtPosition,
} from '../features/editor/workload-at-position.ts'
import { FILES_NAMESPACE } from '../objects/applied-to.ts'
import { hasPlaceholder } from '../yaml/placeholder.ts'
import { isObject, positionIn } from './params.ts'
import type { WorkloadsResult } from './protocol.ts'
import type { OpenText } from './session.ts'

/** Answers whichrule/workloads: the possible scopes, and the workload at the cursor. */
export async function workloads(text: OpenText, params: unknown): Promise<WorkloadsResult> {
  const snapshot = await text.session.workspace.whenRead(text.uri)
  const all = snapshot.written().manifests.appliedTo(text.options.namespace ?? FILES_NAMESPACE).workloads
  const namespaces = [...new Set(all.map(({ namespace }) => namespace))]
    .filter(one => one !== FILES_NAMESPACE && !hasPlaceholder(one))
    .sort()
  const { namespace, workload } = here(text, params)
  const titles = all.map(workloadAddress).sort()
  return {
    namespaces,
    workloads: titles,
    here: {
      ...(namespace !== undefined && namespaces.includes(namespace) && { namespace }),
      ...(workload !== undefined && titles.includes(workload) && { workload }),
    },
  }
}

const here = ({ session, uri, stream, options }: OpenText, params: unknown): WorkloadAtPosition =>
  isObject(params) && params.position !== undefined
    ? workloadAtPosition(uri, stream, session.converter.position(stream, positionIn(params)), options.namespace)
    : {}
