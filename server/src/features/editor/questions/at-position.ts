import type { Question } from '../../../analyzers/editing.ts'
import type { Position } from '../../../api/text.ts'
import { readPodStorage } from '../../../cluster/read-pod-storage.ts'
import { readWorkload } from '../../../cluster/read-workload.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { applyToNamespace, FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { rangeOfPlace } from '../../../objects/ranges.ts'
import { createCheckContext, type FeatureOptions } from '../../../workspace/feature-options.ts'
import { asDeployed, type ReadSettings } from '../../../workspace/supported-objects.ts'
import type { StreamDocument, YamlStream } from '../../../yaml/document.ts'
import { atEntry, type Path } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { documentAt } from '../../../yaml/position.ts'
import { findDeployedObjectsAt } from '../deployed-objects.ts'
import { findPolicyAt } from '../object-at.ts'
import { findManifestAt, formatWorkloadAddress } from '../workload-at-position.ts'
import { formatContainerPorts, formatWorkloadEnd, listMountRequests, namespaceOrDefault } from './names.ts'

export interface Questions {
  /**
   * The ID of the analyzer that usually answers, and the 0-based index of the object's document. Absent outside known
   * objects.
   */
  kind?: string
  document?: number
  /** The most likely one first. */
  questions: Question[]
}

/**
 * Suggests requests for Explain Match about the object under the cursor. A policy or role gets the samples of its
 * analyzer, and a workload gets requests about its pods. In a chart or overlay, the names come from the built object.
 */
export function questionsAt(
  uri: string,
  stream: YamlStream,
  position: Position,
  options: ReadSettings & FeatureOptions,
): Questions {
  const document = documentAt(stream, position)
  if (!document) return { questions: [] }
  const { deployed } = options
  const isBuilt = deployed?.chosen.some(({ source }) => source !== 'files')
  const [built] = deployed && isBuilt ? findDeployedObjectsAt(deployed, document, position) : []
  const cursor = { uri, stream, position, document, built }
  return suggestForPolicy(cursor, options) ?? suggestForWorkload(cursor, options) ?? { questions: [] }
}

interface Cursor {
  uri: string
  stream: YamlStream
  position: Position
  document: StreamDocument
  /** The object that Helm or kustomize builds from the text under the cursor. */
  built: KubernetesObject | undefined
}

function suggestForPolicy(cursor: Cursor, options: ReadSettings & FeatureOptions): Questions | undefined {
  const { uri, stream, position, document, built } = cursor
  const writtenPolicy = findPolicyAt(uri, stream, position, options)
  // For an audit policy inside a ConfigMap, the built object is the ConfigMap.
  const isEmbedded = writtenPolicy?.object.embedding !== undefined
  const builtPolicy = built && !isEmbedded ? options.deployed?.snapshot.reader.policyOf(built) : undefined
  const policy = builtPolicy ?? writtenPolicy
  if (!policy || policy.analyzer.editing.forms.length === 0) return undefined
  const { analyzer, object } = policy
  const questions = analyzer.editing.questions(object, createCheckContext(options, analyzer, object))
  return { kind: analyzer.id, document: document.index, questions }
}

function suggestForWorkload(cursor: Cursor, options: ReadSettings & FeatureOptions): Questions | undefined {
  const { uri, stream, position, document, built } = cursor
  const manifest = findManifestAt(uri, stream, position)
  const object = built ?? (manifest && asDeployed(manifest, options))
  const workload = object && readWorkload(applyToNamespace(object, FILES_NAMESPACE))
  if (!workload) return undefined
  // The ranges of a built object are relative to the first line of its document.
  const line = built ? position.line - document.line : position.line
  return { kind: 'network-policy', document: document.index, questions: workloadQuestions(workload, line) }
}

/** Returns the queries to offer for a workload, preferring the volume or port on the cursor's line. */
function workloadQuestions(workload: Workload, line: number): Question[] {
  const { name, namespace, object } = workload
  const reachPage = { page: 'reach', about: formatWorkloadAddress(workload) } as const
  // A request cannot contain a name that a template fills in.
  if (name === '' || hasPlaceholder(name + namespace))
    return [{ title: 'Who reaches this workload, and what does it reach?', ...reachPage }]
  const isOnCursorLine = ({ path }: { path: Path }): boolean => {
    const { start, end } = rangeOfPlace(object, atEntry(path))
    return start.line <= line && line <= end.line
  }
  const listMountQuestions = (onCursorLine: boolean): Question[] =>
    listMountRequests(workload)
      .filter(({ volume }) => isOnCursorLine(volume) === onCursorLine)
      .map(({ volume, request }) => ({ title: `What does the driver get for volume ${volume.name}?`, request }))
  const account = readPodStorage(workload).serviceAccountName
  const user = `system:serviceaccount:${namespaceOrDefault(workload)}:${account}`
  const permissions: Question = {
    title: `What can its service account ${account} do?`,
    page: 'permissions',
    about: user,
  }
  const port =
    formatContainerPorts(workload.ports.filter(isOnCursorLine))[0] ?? formatContainerPorts(workload.ports)[0] ?? ''
  return [
    ...listMountQuestions(true),
    { title: `Who reaches ${name}, and what does it reach?`, ...reachPage },
    { title: `Can ${name} reach...`, start: `${formatWorkloadEnd(workload)} -> ` },
    { title: `Can ${name} be reached from...`, start: `-> ${formatWorkloadEnd(workload)} ${port}` },
    ...(hasPlaceholder(account) ? [] : [permissions]),
    ...listMountQuestions(false),
  ]
}
