/** Translates the URIs in messages between the client's spelling and the canonical one. */

import { type Connection, DidOpenTextDocumentNotification } from 'vscode-languageserver'
import { ValuesFilesRequest } from '../protocol.ts'
import { isObject, type Params, readItemUris } from './params.ts'
import { type ClientSpellings, normalizeUri } from './uri-spelling.ts'

/** URIs are found by the name of their field, because a user's text can also look like a URI. */
const URI_FIELDS = new Set(['uri', 'uris', 'rootUri', 'scopeUri', 'objectsUri', 'configuration', 'helm', 'kustomize'])

/** The fields with a target's definition. Only there are "values" the URIs of files. */
const TARGET_FIELDS = new Set(['selection', 'target'])

/** The fields whose objects have URIs as keys: in a workspace edit, and in whichrule/baseline. */
const URI_KEYED_FIELDS = new Set(['changes', 'files'])

/** Copies a part of a message with each URI converted. `field` is its name. The original can be a cached result. */
export function mapUris(value: unknown, convert: (uri: string) => string, field = ''): unknown {
  if (typeof value === 'string') return URI_FIELDS.has(field) ? convert(value) : value
  if (Array.isArray(value)) return value.map((item, index) => mapUris(item, convert, fieldOfItem(field, index)))
  if (!isObject(value)) return value
  const entries = Object.entries(value).map(([key, member]) => [
    URI_KEYED_FIELDS.has(field) ? convert(key) : key,
    mapUris(member, convert, fieldOfMember(field, key)),
  ])
  return Object.fromEntries(entries)
}

/** The first argument of a command is its file. The others can be a user's text. */
const fieldOfItem = (field: string, index: number): string => (field === 'arguments' && index === 0 ? 'uri' : field)

const fieldOfMember = (field: string, key: string): string =>
  key === 'values' && TARGET_FIELDS.has(field) ? 'uris' : key

type MessageType = string | { method: string }
type Callback = (...args: unknown[]) => unknown
type MessageMethods = Record<
  'onInitialize' | 'onRequest' | 'onNotification' | 'sendRequest' | 'sendNotification',
  Callback
>

/**
 * Wraps a connection, so that handlers only see canonical URIs, and the client gets its own spelling. While the client
 * only uses canonical spellings, outgoing messages are not even searched.
 */
export function withCanonicalUris(connection: Connection, spellings: ClientSpellings): Connection {
  const toServer = (value: unknown) => mapUris(value, normalizeUri)
  const toClient = (value: unknown, field?: string) =>
    spellings.areCanonical() ? value : mapUris(value, spellings.toClientUri, field)

  function receive(method: string, params: unknown): unknown {
    if (isObject(params)) for (const uri of listOpenedUris(method, params)) spellings.add(uri)
    return toServer(params)
  }

  function wrapRequestHandler(method: string, handler: Callback): Callback {
    const resultField = method === ValuesFilesRequest.method ? 'uris' : undefined
    return async (...args) => {
      const token = args.pop()
      return toClient(await handler(...args.map(toServer), token), resultField)
    }
  }

  // The library's overloads only differ in their types of parameters, which do not matter here.
  const { onInitialize, onRequest, onNotification, sendRequest, sendNotification } = connection as MessageMethods
  const overrides = {
    onInitialize: (handler: Callback) => onInitialize((params: unknown) => handler(receive('initialize', params))),
    // The fallback for unknown requests is registered without a type.
    onRequest: (type: MessageType, handler?: Callback) =>
      handler ? onRequest(type, wrapRequestHandler(methodOf(type), handler)) : onRequest(type),
    onNotification: (type: MessageType, handler: Callback) =>
      onNotification(type, (params: unknown) => handler(receive(methodOf(type), params))),
    sendRequest: async (type: MessageType, ...params: unknown[]) =>
      toServer(await sendRequest(type, ...params.map(param => toClient(param)))),
    sendNotification: (type: MessageType, params: unknown) => sendNotification(type, toClient(params)),
  }
  return { ...connection, ...overrides } as Connection
}

const methodOf = (type: MessageType): string => (typeof type === 'string' ? type : type.method)

/** Lists the documents and workspace folders that a message opens. File events do not decide the client's spelling. */
function listOpenedUris(method: string, { textDocument, rootUri, workspaceFolders, event }: Params): string[] {
  if (method === DidOpenTextDocumentNotification.method) return readItemUris([textDocument])
  return readItemUris([{ uri: rootUri }, workspaceFolders, isObject(event) && event.added].flat())
}
