import type { AnalyzerId } from '../../analyzers/contract/explanation.ts'
import { isAdminRequest } from '../../api/admin-request.ts'
import type { Request } from '../../api/request.ts'
import { findAnsweringAnalyzers } from '../../features/query/answers.ts'
import { isDns1123Label } from '../../kubernetes/names.ts'
import type { ClusterQuestion } from '../../node/targets/cluster.ts'
import { isAuditEvent } from '../../request/document/audit-event.ts'
import { parseObjectError } from '../../request/errors/object-error.ts'
import { isPodError } from '../../request/errors/pod-errors.ts'
import type { RequestFiles } from '../../request/model/request-files.ts'
import { parseRequest } from '../../request/parse-request.ts'
import { listRequestNamespaces } from '../../workspace/answers/target-namespaces.ts'
import { parseFileDescriptor } from '../arguments/arguments.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { readRecordBatches } from './log-records.ts'

/** What the meaning of a request can depend on. */
export interface RequestContext {
  files?: RequestFiles
  /** The default namespace for requests. */
  namespace: string | undefined
  /** The value of -n. Unlike the namespace of a configuration, it also chooses that of a connection. */
  chosenNamespace?: string | undefined
  kubernetesVersion?: string | undefined
}

/** Determines which kinds and namespaces to read from a live cluster to answer the requests. */
export const clusterQuestionOfRequests = (texts: readonly string[]): ClusterQuestion =>
  texts.reduce(withNeedsOf, NOTHING)

/**
 * Like `clusterQuestionOfRequests`, for `--requests`. Asks for all kinds if the input is a pipe, which can only be read
 * once, or an audit log, which would take too long to read twice.
 */
export async function clusterQuestionOfFiles(sources: readonly string[], terminal: Terminal): Promise<ClusterQuestion> {
  if (sources.some(source => parseFileDescriptor(source) !== undefined)) return {}
  let question = NOTHING
  for await (const records of readRecordBatches(sources, terminal)) {
    for (const { text, json } of records) {
      if (json && isAuditEvent(json)) return {}
      question = withNeedsOf(question, text)
    }
  }
  return question === NOTHING ? {} : question
}

/** A path to cluster-admin also needs the namespaces and workloads, which are read for mounts. */
const listNeededAnalyzers = (request: Request): AnalyzerId[] =>
  isAdminRequest(request) ? ['rbac', 'csi-driver'] : findAnsweringAnalyzers(request)

const NOTHING: ClusterQuestion = { analyzers: [] }

/**
 * Adds the analyzers and namespaces that one request needs. If the text cannot be parsed without the cluster's objects,
 * for example because it names a custom resource, the analyzers are guessed.
 */
function withNeedsOf({ analyzers = [], namespaces = [] }: ClusterQuestion, text: string): ClusterQuestion {
  const parsed = parseRequest(text, undefined, '')
  const requests = 'requests' in parsed ? parsed.requests : []
  const isAboutPodOrDriver = isPodError(text) || parseObjectError(text)?.type === 'immutable'
  const guessedAnalyzers = isAboutPodOrDriver ? (['network-policy', 'csi-driver'] as const) : (['rbac'] as const)
  const neededAnalyzers = requests.length > 0 ? requests.flatMap(listNeededAnalyzers) : guessedAnalyzers
  return {
    analyzers: [...new Set([...analyzers, ...neededAnalyzers])],
    // Only the first namespaces are kept: each costs one kubectl call per resource, and a log can name hundreds.
    namespaces:
      namespaces.length > 0 ? namespaces : [...new Set(requests.flatMap(listRequestNamespaces).filter(isDns1123Label))],
  }
}
