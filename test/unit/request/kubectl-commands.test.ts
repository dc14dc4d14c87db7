import assert from 'node:assert/strict'
import { test } from 'vitest'
import type { ApiRequest, Request } from '../../../server/src/api/request.ts'
import { findResourceInGroup } from '../../../server/src/kubernetes/resources.ts'
import { resourceVerbs } from '../../../server/src/kubernetes/well-known.ts'
import { COMMANDS, type StepsByType } from '../../../server/src/request/kubectl/commands.ts'
import { flagsOfKubectlCommand } from '../../../server/src/request/kubectl/flags.ts'
import type { FileObject } from '../../../server/src/request/model/request-files.ts'
import { resolveResourceName } from '../../../server/src/request/model/resource-words.ts'
import { parseRequest } from '../../../server/src/request/parse-request.ts'
import table from '../../cases/requests/kubectl.json' with { type: 'json' }

type Field = 'apiGroup' | 'resource' | 'subresource' | 'namespace' | 'name'

/** A request of the table. `open`: the fields that only the cluster knows. */
interface Sent extends Partial<Record<Field, string>> {
  verb: string
  path?: string
  open?: string[]
  main?: boolean
}

interface Row {
  command: string
  version: string
  requests: Sent[]
  also?: { requests: Sent[] }[]
  asks?: Sent
}

const files: Record<string, { objects: FileObject[] }> = table.files
const rows = table.rows as Row[]

const FIELDS: readonly Field[] = ['apiGroup', 'resource', 'subresource', 'namespace', 'name']

const isSame = (sent: Sent, request: Request | undefined): boolean =>
  request !== undefined &&
  'verb' in request &&
  sent.verb === request.verb &&
  (sent.resource === undefined
    ? sent.path === request.path
    : FIELDS.every(field => sent.open?.includes(field) || sent[field] === request[field]))

const isSameSet = (sent: readonly Sent[], requests: readonly Request[]): boolean =>
  sent.every(one => requests.some(request => isSame(one, request))) &&
  requests.every(request => sent.some(one => isSame(one, request)))

const asSent = (request: Request): Request => ('verb' in request && request.sentAs) || request

for (const { command, version, requests, also = [], asks } of rows) {
  test(`${command} sends what the real kubectl ${version} sends`, () => {
    const known = {
      objectsAt: (path: string) => files[path]?.objects,
      resource: () => undefined,
      user: (user: string) => ({ user }),
    }
    const parsed = parseRequest(command, known, 'default', version)
    if ('problem' in parsed) return assert.deepEqual(requests, [], parsed.problem.message)
    const right = asks ? [[asks]] : [requests, ...also.map(other => other.requests)]
    // An answer can also contain what is sent in different states of the cluster.
    const usual = asks ? parsed.requests : parsed.requests.map(asSent)
    const named = [usual, [...usual, ...(parsed.afterNotFound ?? [])]]
    assert(
      [...right, right.flat()].some(set => named.some(some => isSameSet(set, some))),
      JSON.stringify(parsed),
    )
    const main = asks ?? requests.find(one => one.main)
    assert(main && isSame(main, parsed.requests[parsed.main ?? 0]), `main: ${JSON.stringify(parsed)}`)
  })
}

const steps = (byType: StepsByType): string[] =>
  (typeof byType === 'string' ? [byType] : Object.values(byType)).flatMap(text => text.split(', '))

for (const [words, command] of Object.entries(COMMANDS)) {
  const { sends, instead = {}, also = {}, of } = command
  const all = [sends, ...Object.values(instead), ...Object.values(also)]

  test(`every step of kubectl ${words} is a request that the API has`, () => {
    for (const step of all.flatMap(steps)) {
      const [word = '', what = ''] = step.replace(/^[*?!]+/, '').split(' ')
      const verb = word === 'read' || word === 'find' ? 'list' : word
      assert(resourceVerbs.has(verb), step)
      if (what.startsWith('.') || what.startsWith('--')) continue
      assert(verbsOf(what)?.includes(verb), step)
    }
  })

  test(`kubectl ${words} names known types and its own flags`, () => {
    const types = all.flatMap(byType => (typeof byType === 'string' ? [] : Object.keys(byType).join(' ').split(' ')))
    for (const type of [...types, of ?? '']) assert(type === '' || verbsOf(type), type)
    for (const flag of Object.keys({ ...instead, ...also })) {
      assert(flagsOfKubectlCommand(words).has(flag.split('=')[0] ?? ''), flag)
    }
  })
}

/** The verbs of "deployments.apps" or "pods/log"; undefined if the plural, the group or the subresource is wrong. */
function verbsOf(what: string): readonly string[] | undefined {
  const [type = '', subresource] = what.split('/')
  const { apiGroup, resource }: Pick<ApiRequest, 'apiGroup' | 'resource'> = resolveResourceName(type)
  const known = findResourceInGroup(apiGroup ?? '', resource ?? '')
  if (!known || known.resource + (known.group && `.${known.group}`) !== type) return undefined
  return subresource === undefined ? known.verbs : known.subresources.get(subresource)?.verbs
}
