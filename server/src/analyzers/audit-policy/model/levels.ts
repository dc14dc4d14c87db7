import { AUDIT_LEVELS, type AuditLevel, type AuditStage } from '../../../api/explanation.ts'

export const LEVELS: readonly AuditLevel[] = AUDIT_LEVELS

/** In chronological order. */
export const STAGES: readonly AuditStage[] = ['RequestReceived', 'ResponseStarted', 'ResponseComplete', 'Panic']

/** The content of an event at each level; evaluate/evaluate.ts decides which requests have bodies. */
export const LEVEL_WORDS: Readonly<Record<AuditLevel, string>> = {
  None: 'Nothing is logged.',
  Metadata:
    'Who requested what, when and from where, and the response code, but no bodies. The error message of a failed request can quote values.',
  Request:
    'The metadata and the request body: the created or updated object, or the patch. Denied, read and non-resource requests are logged without a body.',
  RequestResponse:
    'The metadata and both bodies, including every object that a get, list or write returns. Streams, such as watch and exec, are logged without bodies unless they fail. The same applies to non-resource requests other than API discovery.',
}

export const STAGE_WORDS: Readonly<Record<AuditStage, string>> = {
  RequestReceived:
    'The request has arrived. There is no response code and no body yet. If this stage is omitted, a regular request writes one event instead of two. Before Kubernetes 1.37, omitting it can hide patch requests with a YAML body, because kube-apiserver drops their later event at level Request or RequestResponse.',
  ResponseStarted:
    'The response headers are sent, and the body follows. Only long-running requests (watch, log, exec, attach, portforward, proxy) and failed logins have this stage. For failed logins it is the only event.',
  ResponseComplete: 'The response is complete. This event has the response code and the bodies.',
  Panic: 'The request handler panicked. Replaces ResponseComplete.',
}
