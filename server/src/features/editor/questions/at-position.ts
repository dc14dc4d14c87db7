import type { Question } from '../../../analyzers/editing.ts'
import type { Position } from '../../../api/text.ts'
import { podStorage } from '../../../cluster/read-pod-storage.ts'
import { readWorkload } from '../../../cluster/read-workload.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { appliedTo, FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import { rangeOfPlace } from '../../../objects/ranges.ts'
import { contextOf, type FeatureOptions } from '../../../workspace/feature-options.ts'
import { asDeployed, type ReadSettings } from '../../../workspace/supported-objects.ts'
import type { YamlStream } from '../../../yaml/document.ts'
import { atEntry, type Path } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { documentAt } from '../../../yaml/position.ts'
import { objectsAt } from '../deployed-objects.ts'
import { objectAt } from '../object-at.ts'
import { manifestAt, workloadAddress } from '../workload-at-position.ts'
import { endOf, mountsOf, namespaceOrDefault, portsOf } from './names.ts'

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
  const [built] = isBuilt && deployed ? objectsAt(deployed, at, position) : []
  const written = objectAt(uri, stream, position, options)
  // An audit policy can be in a string of the object.
  const policy = built && !written?.object.embedding ? deployed?.snapshot.reader.policyOf(built) : undefined
  const subject = policy ?? written
  if (subject && subject.analyzer.editing.forms.length > 0) {
    const { analyzer, object } = subject
    return {
      kind: analyzer.id,
      document: at?.index,
      questions: analyzer.editing.questions(object, contextOf(options, analyzer, object)),
    }
  }
  const manifest = manifestAt(uri, stream, position)
  const object = built ?? (manifest && asDeployed(manifest, options))
  const workload = object && readWorkload(appliedTo(object, FILES_NAMESPACE))
  if (!workload || !at) return { questions: [] }
  // The ranges of a deployment's objects count from the first line of their document.
  const line = position.line - (built ? at.line : 0)
  return { kind: 'network-policy', document: at.index, questions: workloadQuestions(workload, line) }
}

function workloadQuestions(workload: Workload, line: number): Question[] {
  const { name, namespace, object } = workload
  const reach = { page: 'reach', about: workloadAddress(workload) } as const
  // A request cannot contain a name that a template fills in.
  if (name === '' || hasPlaceholder(name + namespace))
    return [{ title: 'Who reaches this workload, and what does it reach?', ...reach }]
  const isHere = ({ path }: { path: Path }): boolean => {
    const { start, end } = rangeOfPlace(object, atEntry(path))
    return start.line <= line && line <= end.line
  }
  const mounts = (areHere: boolean): Question[] =>
    mountsOf(workload)
      .filter(({ volume }) => isHere(volume) === areHere)
      .map(({ volume, request }) => ({ title: `What does the driver get for volume ${volume.name}?`, request }))
  const account = podStorage(workload).serviceAccountName
  const user = `system:serviceaccount:${namespaceOrDefault(workload)}:${account}`
  const permissions: Question = {
    title: `What can its service account ${account} do?`,
    page: 'permissions',
    about: user,
  }
  const port = portsOf(workload.ports.filter(isHere))[0] ?? portsOf(workload.ports)[0] ?? ''
  return [
    ...mounts(true),
    { title: `Who reaches ${name}, and what does it reach?`, ...reach },
    { title: `Can ${name} reach...`, start: `${endOf(workload)} -> ` },
    { title: `Can ${name} be reached from...`, start: `-> ${endOf(workload)} ${port}` },
    ...(hasPlaceholder(account) ? [] : [permissions]),
    ...mounts(false),
  ]
}
