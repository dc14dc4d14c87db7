/** Compares the address in the kubeconfig of an audit webhook. The flags stay the same if only that file changes. */

import { hasAmbiguousLogin } from '../../../base/hide-credentials.ts'
import { mapVersions, type Suspect, type Version } from '../../../objects/changes.ts'
import { createKubernetesObject, type KubernetesObject } from '../../../objects/object.ts'
import { createReader } from '../../../objects/struct-reader.ts'
import { parseDocument } from '../../../yaml/parse/parse-document.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { findMappings } from '../../../yaml/walk.ts'
import type { Compared, DiffDraft } from '../../contract/diff.ts'
import { findServersUsingFile, findWebhookKubeconfigs, listFlagFilePaths } from '../analysis/named-files.ts'
import { isKubeconfig, readKubeconfig } from '../model/kubeconfig.ts'
import { variablesToPlaceholders } from '../model/variables.ts'

const FLAG = 'audit-webhook-config-file'

interface Address extends Suspect {
  /** "" if the current context has no server. */
  url: string
}

/** The compared object is the kubeconfig, or a server whose document has that file's content. */
export function diffWebhookAddress(compared: Compared): DiffDraft {
  const { before, after } = mapVersions(version => readAddress(version, compared))
  if (!before || !after || before.url === after.url) return {}
  const causes = compared.changes.causes([after])
  const [oldOrigin, origin] = [readOrigin(before.url), readOrigin(after.url)]
  if (oldOrigin === undefined || origin === undefined)
    return {
      notCompared: [
        {
          subject: 'the address of the audit webhook',
          why: 'not-evaluated',
          about: 'an address that is not a plain URL',
          cause: causes[0],
        },
      ],
    }
  const effect =
    origin === oldOrigin
      ? `Events are now sent to another URL on ${origin}.`
      : `Events are now sent to ${origin}. Before, they were sent to ${oldOrigin}.`
  return { auditFlags: [{ flag: FLAG, effect, logs: 'elsewhere', causes }] }
}

/** The rest of a URL can have a token. */
function readOrigin(url: string): string | undefined {
  const address = url.includes('://') ? url : `https://${url}`
  const hasAmbiguousHost = hasPlaceholder(variablesToPlaceholders(url)) || hasAmbiguousLogin(address)
  return !hasAmbiguousHost && URL.canParse(address) ? new URL(address).origin : undefined
}

function readAddress(version: Version, compared: Compared): Address | undefined {
  const [object] = compared[version].objects
  if (!object) return undefined
  if (!isKubeconfig(object)) return readInlineAddress(version, object)
  const objects = compared.listAllObjects?.(version) ?? []
  const isUsed = findServersUsingFile(object.uri, FLAG, objects).some(server =>
    findWebhookKubeconfigs(server, objects).some(({ uri }) => uri === object.uri),
  )
  const { cluster } = readKubeconfig(object)
  const path = cluster ? [...cluster.path, 'server'] : object.path
  return isUsed ? { version, object, path, url: cluster?.text('server') ?? '' } : undefined
}

/** Cluster API, kops and cloud-init list a node's files with their paths and contents. */
function readInlineAddress(version: Version, server: KubernetesObject): Address | undefined {
  const paths = server.memo(listFlagFilePaths)[FLAG]
  const { root: documentRoot } = server.document
  if (paths.length === 0 || !documentRoot) return undefined
  const [file] = findMappings(documentRoot, mapping => paths.includes(createReader(mapping, []).text('path')))
  const { root } = parseDocument(file ? createReader(file.mapping, []).text('content') : '')
  if (!file || root?.type !== 'mapping') return undefined
  const { cluster } = readKubeconfig(createKubernetesObject({ ...server, root, path: [] }))
  return { version, object: server, path: [...file.path, 'content'], url: cluster?.text('server') ?? '' }
}
