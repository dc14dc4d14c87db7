import type { Question } from '../../../analyzers/editing.ts'
import type { Position } from '../../../api/text.ts'
import { readPodStorage } from '../../../cluster/read-pod-storage.ts'
import { readWorkload } from '../../../cluster/read-workload.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { applyToNamespace, FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import { rangeOfPlace } from '../../../objects/ranges.ts'
import { createCheckContext, type FeatureOptions } from '../../../workspace/feature-options.ts'
import { asDeployed, type ReadSettings } from '../../../workspace/supported-objects.ts'
import type { YamlStream } from '../../../yaml/document.ts'
import { atEntry, type Path } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { documentAt } from '../../../yaml/position.ts'
import { findDeployedObjectsAt } from '../deployed-objects.ts'
import { findPolicyAt } from '../object-at.ts'
import { findManifestAt, formatWorkloadAddress } from '../workload-at-position.ts'
import { formatContainerPorts, formatWorkloadEnd, listMountRequests, namespaceOrDefault } from './names.ts'

export interface Questions {
  /** The kind that usually answers, and the 0-based index of the object's document. Absent outside of known objects. */
  kind?: string
  document?: number
  /** The most likely one first. */
  questions: Question[]
}

/** What can be asked about the policy, role, account or workload at a position. */
export function questionsAt(
  uri: string,
  stream: YamlStream,
  position: Position,
  options: ReadSettings & FeatureOptions,
): Questions {
  const at = documentAt(stream, position)
  const { deployed } = options
  const isBuilt = at && deployed?.chosen.some(({ source }) => source !== 'files')
  const [built] = isBuilt && deployed ? findDeployedObjectsAt(deployed, at, position) : []
  const written = findPolicyAt(uri, stream, position, options)
  // An audit policy can be in a string of the object.
  const policy = built && !written?.object.embedding ? deployed?.snapshot.reader.policyOf(built) : undefined
  const subject = policy ?? written
  if (subject && subject.analyzer.editing.forms.length > 0) {
    const { analyzer, object } = subject
    return {
      kind: analyzer.id,
      document: at?.index,
      questions: analyzer.editing.questions(object, createCheckContext(options, analyzer, object)),
    }
  }
  const manifest = findManifestAt(uri, stream, position)
  const object = built ?? (manifest && asDeployed(manifest, options))
  const workload = object && readWorkload(applyToNamespace(object, FILES_NAMESPACE))
  if (!workload || !at) return { questions: [] }
  // The ranges of a target's objects count from the first line of their document.
  const line = position.line - (built ? at.line : 0)
  return { kind: 'network-policy', document: at.index, questions: workloadQuestions(workload, line) }
}

/** The questions to offer for a workload. The volume or port on the line of the cursor is preferred. */
function workloadQuestions(workload: Workload, line: number): Question[] {
  const { name, namespace, object } = workload
  const reach = { page: 'reach', about: formatWorkloadAddress(workload) } as const
  // A request cannot contain a name that a template fills in.
  if (name === '' || hasPlaceholder(name + namespace))
    return [{ title: 'Who reaches this workload, and what does it reach?', ...reach }]
  const isHere = ({ path }: { path: Path }): boolean => {
    const { start, end } = rangeOfPlace(object, atEntry(path))
    return start.line <= line && line <= end.line
  }
  const mounts = (areHere: boolean): Question[] =>
    listMountRequests(workload)
      .filter(({ volume }) => isHere(volume) === areHere)
      .map(({ volume, request }) => ({ title: `What does the driver get for volume ${volume.name}?`, request }))
  const account = readPodStorage(workload).serviceAccountName
  const user = `system:serviceaccount:${namespaceOrDefault(workload)}:${account}`
  const permissions: Question = {
    title: `What can its service account ${account} do?`,
    page: 'permissions',
    about: user,
  }
  const port = formatContainerPorts(workload.ports.filter(isHere))[0] ?? formatContainerPorts(workload.ports)[0] ?? ''
  return [
    ...mounts(true),
    { title: `Who reaches ${name}, and what does it reach?`, ...reach },
    { title: `Can ${name} reach...`, start: `${formatWorkloadEnd(workload)} -> ` },
    { title: `Can ${name} be reached from...`, start: `-> ${formatWorkloadEnd(workload)} ${port}` },
    ...(hasPlaceholder(account) ? [] : [permissions]),
    ...mounts(false),
  ]
}
