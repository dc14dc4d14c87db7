import type { ApiRequest } from '../../api/request.ts'
import { parseRequestInfo } from '../../kubernetes/request-info.ts'
import { EXAMPLES, type Rejected, requestProblem } from '../model/problem.ts'
import { readUserWords, type User } from '../model/user.ts'
import { splitShellWords } from '../model/words.ts'

const LINE = /^\s*(\S+)\s+(\S+)/

/** "GET /path?query as alice groups dev,ops": recognized by a second word that starts with "/" or is a complete http URL. */
export const isHttpLine = (line: string): boolean => /^\s*\S+\s+(?:\/|https?:\/\/)/.test(line)

/** Parses "METHOD URL [as USER …]". The URL is taken literally, without shell unquoting. The method can be in lowercase. */
export function parseHttpLine(line: string): { requests: ApiRequest[] } | Rejected {
  const [start = '', method = '', url = ''] = LINE.exec(line) ?? []
  const words = splitShellWords(line, start.length)
  if ('problem' in words) return words
  const user = readUserWords(words, line.length)
  if ('problem' in user) return user
  const request = interpretHttpRequest(user, method.toUpperCase(), url)
  if ('error' in request) {
    const message = `kube-apiserver answers this request with an error (${request.error}). Example: ${EXAMPLES.http}.`
    return requestProblem(start.length - url.length, message)
  }
  return { requests: [request] }
}

/** How kube-apiserver interprets an HTTP request from this user. */
export function interpretHttpRequest(user: User, method: string, url: string): ApiRequest | { error: string } {
  const info = parseRequestInfo(method, url)
  if ('error' in info) return info
  const { isResourceRequest, path, verb, apiGroup, apiVersion, namespace, resource, subresource, name } = info
  const request = { ...user, isResourceRequest, verb, path }
  return isResourceRequest ? { ...request, apiGroup, apiVersion, namespace, resource, subresource, name } : request
}
