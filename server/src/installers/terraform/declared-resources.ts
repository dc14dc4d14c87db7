/** Describes the blocks of releases and objects, so that a diff also sees a change to one that has no instance. */

import { folderOfPath } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { DeclaredResource } from '../installation.ts'
import { type FileScope, listNestedBlocks, readAttributes, typeOfBlock } from './blocks.ts'
import type { Block } from './hcl/syntax.ts'
import { fingerprintOf, type HclValue } from './hcl/values.ts'
import { readTerraformManifest } from './manifests.ts'
import type { ResourceInstance } from './resources.ts'

const sortByName = <T>(entries: Iterable<readonly [string, T]>) => [...entries].sort(([a], [b]) => (a < b ? -1 : 1))

const serializeBody = memoizeByObject(({ attributes, blocks }: Block): string =>
  JSON.stringify([attributes, blocks], (key, value: unknown) => {
    if (key === 'start' || key === 'end') return undefined
    return value instanceof Map ? sortByName(value) : value
  }),
)

const evaluateBlock = (block: Block, scope: FileScope): HclValue => [
  readAttributes(block, scope),
  ...[...new Set(block.blocks.map(typeOfBlock))].flatMap(type =>
    listNestedBlocks(block, type, scope).map(nested => evaluateBlock(nested.block, nested.scope)),
  ),
]

/** Evaluating it also records the files that it reads, so that these do not count as plain manifests. */
const readDisabled = (resource: ResourceInstance): DeclaredResource['disabled'] =>
  resource.type === 'helm_release'
    ? { releaseFingerprint: fingerprintOf(evaluateBlock(resource.block, resource.scope)) }
    : readTerraformManifest(resource)

export function declareResource(resource: ResourceInstance): DeclaredResource | undefined {
  const { address, block, origin, presence } = resource
  const disabled = presence === false ? readDisabled(resource) : undefined
  if (presence === false && !disabled) return undefined
  return {
    id: `${folderOfPath(origin.file.path)} ${block.labels.join('.')}`,
    address: address.replace(/\[.*?\]/g, ''),
    origin,
    definition: serializeBody(block),
    disabled,
  }
}
