import type { Request } from '../../../server/src/api/request.ts'
import { formatRequest } from '../../../server/src/request/line/format-request.ts'
import type { RequestFiles } from '../../../server/src/request/model/request-files.ts'
import { parseRequest } from '../../../server/src/request/parse-request.ts'

/** Parses a text, and returns one line per request (without "by any user"), or "offset: message" for an error. */
export function brief(text: string, files?: RequestFiles): string[] {
  const parsed = parseRequest(text, files)
  if ('problem' in parsed) return [`${parsed.problem.offset}: ${parsed.problem.message}`]
  return parsed.requests.map(briefRequest)
}

const briefRequest = (request: Request): string =>
  'verb' in request ? formatRequest(request).replace(/ by any user$/, '') : JSON.stringify(request)
