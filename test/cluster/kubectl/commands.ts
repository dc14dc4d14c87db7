/** Reads the table of command lines, and asks Whichrule which requests they send. */

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { parse } from 'yaml'
import { getRequestFiles } from '../../../server/src/features/query/request-files.ts'
import { type ApiRequest, parseRequest } from '../../../server/src/index.ts'
import type { Minor } from '../../../server/src/kubernetes/version.ts'
import { EXISTS, IS_NEW } from '../../../server/src/request/kubectl/commands.ts'
import { fileOfStream } from '../../../server/src/workspace/files/source-file.ts'
import { createSnapshot } from '../../../server/src/workspace/snapshot/snapshot.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'
import { kubernetesVersion } from '../control-plane/programs.ts'
import { findObject, type KubernetesObject } from './objects.ts'

export interface Command {
  /** What follows "kubectl". No argument contains a space. "-f pod.yaml" is the object "pod" of objects.yaml. */
  readonly line: string
  /** Tells rows with the same line apart. */
  readonly when?: string
  /** The condition of Whichrule's requests that is true here. By default, whether the object exists. */
  readonly state?: string
  /** The first version of kubectl that accepts the line. */
  readonly since?: Minor
  /** The objects of objects.yaml that exist before. */
  readonly objects?: readonly string[]
  /** What the command waits for. The test sends this merge patch when the command has started to watch. */
  readonly change?: { readonly path: string; readonly patch: unknown }
  /** For a command that does not end: the output that shows that it works. */
  readonly until?: string
  /** It fails for every user, because its object is missing. */
  readonly isNotFound?: boolean
  /** It deletes its object, and then gets it until it is missing. */
  readonly awaitsNotFound?: boolean
  /** The verbs of requests that kubectl leaves out here, because the one before them gets a 404. */
  readonly skips?: readonly string[]
  /** It sends too many requests to run it without each permission. */
  readonly isLong?: boolean
}

/** The namespace in the tables. Each run replaces this word with its own name. */
export const NAMESPACE = 'shop'

export const commands: readonly Command[] = parse(readFileSync(new URL('commands.yaml', import.meta.url), 'utf8'))

export const formatCommand = ({ line, when }: Command): string => (when ? `${line} (${when})` : line)

/** The file that the line names. Its object has a further label, so that applying it changes something. */
export function findFile({ line }: Command): { name: string; object: KubernetesObject } | undefined {
  const key = / -f (\S+)\.yaml/.exec(line)?.[1]
  if (key === undefined) return undefined
  const object = findObject(key)
  const metadata = { ...object.metadata, labels: { ...object.metadata.labels, revision: 'next' } }
  return { name: `${key}.yaml`, object: { ...object, metadata } }
}

interface Prediction {
  readonly requests: readonly ApiRequest[]
  /** The index of the request that the command is for. */
  readonly main?: number
  readonly afterNotFound?: readonly ApiRequest[]
}

export function predictRequests(command: Command): Prediction {
  const object = findFile(command)?.object
  const written =
    object && getRequestFiles(createSnapshot([fileOfStream('file:///a.yaml', parseStream(JSON.stringify(object)))]))
  const files = {
    objectsAt: () => written?.objectsAt('a.yaml'),
    resource: () => undefined,
    user: (user: string) => ({ user }),
  }
  const parsed = parseRequest(`kubectl ${command.line}`, files, NAMESPACE, kubernetesVersion)
  if ('requests' in parsed) {
    const { state = command.when === 'missing' ? IS_NEW : EXISTS } = command
    const requests = parsed.requests
      .filter(request => 'verb' in request)
      .filter(({ onlyIf = state }) => onlyIf === state)
    return { ...parsed, requests: requests.map(({ onlyIf: _, ...request }) => request) }
  }
  assert.match(parsed.problem.message, /sends no requests/, `${command.line}: ${parsed.problem.message}`)
  return { requests: [] }
}

type Attributes = Pick<ApiRequest, 'verb' | 'apiGroup' | 'resource' | 'subresource' | 'name' | 'namespace' | 'path'>

/** For example "patch deployments.apps/scale web in shop" or "get /livez". */
export function formatRequest({ verb, apiGroup, resource, subresource, name, namespace, path }: Attributes): string {
  if (!resource) return `${verb} ${path}`
  const type = `${resource}${apiGroup ? `.${apiGroup}` : ''}${subresource ? `/${subresource}` : ''}`
  return [verb, type, name, namespace && `in ${namespace}`].filter(Boolean).join(' ')
}
