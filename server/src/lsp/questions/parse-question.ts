import type { ParsedRequest, Request } from '../../api/request.ts'
import type { Task } from '../../base/task.ts'
import type { Form } from '../../features/editor/questions/form.ts'
import { getOpenRequestFiles, getRequestFiles } from '../../features/query/request-files.ts'
import { ANY_NAMESPACE } from '../../request/model/normalize.ts'
import { readRequestText } from '../../request/parse-request.ts'
import { readRequestFields, WHO_CAN } from '../../request/request-fields.ts'
import { withTypedEnds } from '../../request/resolve/ends.ts'
import { readTextParam } from '../connection/params.ts'
import type { QueryContext } from '../session/query-context.ts'
import type { OpenText } from '../session/session.ts'
import { listStandaloneObjects } from './requested-objects.ts'

/** Parses a request, or a question that starts with "who can". */
export function* parseQuestion(text: string, context: QueryContext): Task<ParsedRequest> {
  if (WHO_CAN.test(text)) return yield* parseAccessQuestion(text, context)
  const { snapshot, options } = context
  return yield* readRequestText(text, getOpenRequestFiles(snapshot, options), options)
}

/**
 * Parses the request of a question about who has access. Without a namespace, it is about any. Without a verb it
 * assumes "get", because that answer also lists who can list or watch.
 */
export function* parseAccessQuestion(question: string, { snapshot, options }: QueryContext): Task<ParsedRequest> {
  const { namespace = ANY_NAMESPACE, kubernetesVersion } = options
  const parse = (line: string) =>
    readRequestText(line, getOpenRequestFiles(snapshot, options), { namespace, kubernetesVersion })
  // Spaces replace the first words, so that a problem keeps its offset.
  const line = question.replace(WHO_CAN, words => ' '.repeat(words.length)).replace(/\?\s*$/, '')
  const asWritten = yield* parse(line)
  if ('requests' in asWritten) return asWritten
  const withVerb = yield* parse(`get ${line}`)
  return 'requests' in withVerb ? withVerb : asWritten
}

/** Returns the form for a parsed text, or undefined unless it is one request that fields can express. */
export function* readForm(
  parsed: ParsedRequest,
  { snapshot, options }: QueryContext,
  { uri, stream }: OpenText,
  params: unknown,
): Task<Form | undefined> {
  const [only, ...others] = 'requests' in parsed ? parsed.requests : []
  if (!only || others.length > 0) return undefined
  const isAboutAudit = listStandaloneObjects(uri, stream, params).length > 0
  const typedRequest = yield* withTypedEnds(only, getRequestFiles(snapshot, options).names)
  const request = isAboutAudit ? typedRequest : asImpersonatedUser(typedRequest)
  const fields = readRequestFields(request, readTextParam(params, 'request'))
  return fields && { request, fields }
}

/** RBAC evaluates the user of kubectl's --as, whereas an audit policy matches the sender. */
function asImpersonatedUser(request: Request): Request {
  if (!('verb' in request) || !request.actingAs) return request
  const { actingAs, ...rest } = request
  return { ...rest, user: actingAs.name, groups: actingAs.groups }
}
