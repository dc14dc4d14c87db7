import type { ApiRequest, Connection, Mount, Request } from '../../api/request.ts'
import { findNearestWord } from '../../kubernetes/nearest.ts'
import { isRequestBody } from '../kubectl/body.ts'
import { CONNECTION_FIELDS, withEndTypes } from '../line/connection.ts'
import { MOUNT_FIELDS } from '../line/mount.ts'
import { defaultUser } from '../model/user.ts'
import {
  type FieldType,
  isRequestMapping,
  isText,
  isTextMap,
  type JsonObject,
  type Misread,
  misreadKey,
  misreadValue,
} from '../model/value.ts'

const isTextList = (value: unknown): boolean => Array.isArray(value) && value.every(isText)
const isUser = (value: unknown): boolean =>
  isText(value) ||
  value === null ||
  (isRequestMapping(value) && isText(value.name) && (value.groups === undefined || isTextList(value.groups)))

const TEXT: FieldType = { what: 'a string', holds: isText }
const TEXT_MAP: FieldType = { what: 'a mapping of strings', holds: isTextMap }

const API_FIELDS: ReadonlyMap<string, FieldType> = new Map([
  ['user', { what: 'a name, {name, groups}, or null', holds: isUser }],
  ['groups', { what: 'a list of strings', holds: isTextList }],
  ['actingAs', { what: '{name, groups}', holds: (value: unknown) => isRequestMapping(value) && isUser(value) }],
  ['isResourceRequest', { what: 'true or false', holds: (value: unknown) => typeof value === 'boolean' }],
  ...['verb', 'apiGroup', 'apiVersion', 'resource', 'subresource', 'namespace', 'name', 'path', 'kind'].map(
    (name): [string, FieldType] => [name, TEXT],
  ),
  ['isNameAuthorized', { what: 'true or false', holds: (value: unknown) => typeof value === 'boolean' }],
  ['labels', TEXT_MAP],
  ['oldLabels', TEXT_MAP],
  ['body', { what: '{name, rules} or {name, roleRef}', holds: isRequestBody }],
])

/**
 * Validates a mapping of fields as a mount, a connection or an API request. An API request gets the default user if it
 * has none, and "pods/log" is split into resource and subresource.
 */
export function requestOfFields(fields: JsonObject): Request | Misread {
  if ('pod' in fields && 'volume' in fields) return mountOf(fields)
  if ('from' in fields && 'to' in fields) return connectionOf(fields)
  const fieldError = findInvalidField(fields, API_FIELDS, ['verb'])
  if (fieldError) return fieldError
  const request = fields as unknown as ApiRequest
  const [resource, subresource] = request.subresource === undefined ? (request.resource?.split('/', 2) ?? []) : []
  return {
    ...(request.user === undefined ? defaultUser() : {}),
    ...request,
    ...(subresource !== undefined && { resource, subresource }),
  }
}

function connectionOf(fields: JsonObject): Request | Misread {
  const fieldError = findInvalidField(fields, CONNECTION_FIELDS, [])
  return (
    fieldError ?? withEndTypes({ ...('port' in fields && { protocol: 'TCP' }), ...fields } as unknown as Connection)
  )
}

function mountOf(fields: JsonObject): Mount | Misread {
  const fieldError = findInvalidField(fields, MOUNT_FIELDS, [])
  return fieldError ?? (fields as unknown as Mount)
}

function findInvalidField(
  fields: JsonObject,
  types: ReadonlyMap<string, FieldType>,
  requiredNames: string[],
): Misread | undefined {
  for (const [name, value] of Object.entries(fields)) {
    const type = types.get(name)
    if (!type) return misreadKey([name], unknownField(name, types))
    if (!type.holds(value)) return misreadValue([name], `"${name}" must be ${type.what}.`)
  }
  const missingName = requiredNames.find(name => !(name in fields))
  return missingName === undefined ? undefined : misreadKey([], `The request has no "${missingName}".`)
}

function unknownField(name: string, types: ReadonlyMap<string, FieldType>): string {
  const suggestion = findNearestWord(name, types.keys())
  const rest = suggestion === undefined ? `Fields: ${[...types.keys()].join(', ')}.` : `Did you mean "${suggestion}"?`
  return `A request has no field "${name}". ${rest}`
}
