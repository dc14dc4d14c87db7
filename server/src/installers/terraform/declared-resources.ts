/** Describes the blocks of releases and objects, so that a diff also sees a change to one that has no instance. */

import { folderOfPath } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { Span } from '../../yaml/tree.ts'
import type { DeclaredResource } from '../plan.ts'
import { evaluateBlock, type FileScope, listNestedBlocks, readAttribute, typeOfBlock } from './blocks.ts'
import { type Block, type Conditional, type Expression, serializeSyntax } from './hcl/syntax.ts'
import { fingerprintOf, type HclValue } from './hcl/values.ts'
import { readTerraformManifest } from './manifests.ts'
import { isRelease, type ResourceInstance } from './resources.ts'

const serializeBody = memoizeByObject(({ attributes, blocks }: Block) => serializeSyntax([attributes, blocks]))

/** Evaluating it also records the files that it reads, so that these do not count as plain manifests. */
const readDisabled = (resource: ResourceInstance): DeclaredResource['disabled'] =>
  isRelease(resource) || resource.type === 'cloud'
    ? { fingerprint: fingerprintOf(evaluateBlock(resource.block, resource.scope)) }
    : readTerraformManifest(resource)

/** The provider's types for roles, bindings and network policies. */
const POLICY_TYPE = /_(?:role|role_binding|network_policy)(?:_v1)?$/

export function listDeclarationsOf(resource: ResourceInstance): DeclaredResource[] {
  const { type, address, block, origin, presence, scope } = resource
  const disabled = presence === false ? readDisabled(resource) : undefined
  if (presence === false && !disabled) return []
  const declared = {
    id: `${folderOfPath(origin.file.path)} ${block.labels.join('.')}`,
    address: address.replace(/\[.*?\]/g, ''),
    origin,
    definition: serializeBody(block),
    disabled,
  }
  return [declared, ...(!disabled && POLICY_TYPE.test(type) ? declareOptionalParts(block, scope, declared) : [])]
}

/** Lists the dynamic blocks and conditional branches. An empty block, or a branch that is not taken, counts as disabled. */
function declareOptionalParts(parent: Block, scope: FileScope, resource: DeclaredResource): DeclaredResource[] {
  const blocks = parent.blocks.filter(({ type }) => type !== 'metadata')
  return blocks.flatMap(block => {
    const items = listNestedBlocks({ ...parent, blocks: [block] }, typeOfBlock(block), scope)
    const nested = items.flatMap(item => [
      ...declareBranches(item.block, item.scope, resource),
      ...declareOptionalParts(item.block, item.scope, resource),
    ])
    if (block.type !== 'dynamic') return nested
    const key = `${typeOfBlock(block)} ${serializeSyntax(block.attributes.get('for_each'))}`
    const value = items.length > 0 ? undefined : evaluateBlock(block, scope)
    return [declarePart(resource, { key, span: block, definition: serializeBody(block), value }), ...nested]
  })
}

function declareBranches({ attributes }: Block, scope: FileScope, resource: DeclaredResource): DeclaredResource[] {
  return [...attributes].flatMap(([name, span]) => {
    const evaluate = (value: Expression) =>
      readAttribute({ attributes: new Map([[name, { ...span, value }]]), blocks: [] }, name, scope)
    return listConditionals(span.value).flatMap(({ condition, ifTrue, ifFalse }) => {
      const outcome = evaluate(condition)
      return [ifTrue, ifFalse].map(branch => {
        const key = `${name} ${serializeSyntax(condition)} ${branch === ifTrue}`
        const value = outcome === (branch !== ifTrue) ? evaluate(branch) : undefined
        return declarePart(resource, { key, span, definition: serializeSyntax(branch), value })
      })
    })
  })
}

/** A conditional inside another one, or inside a loop, counts as a part of that. */
function listConditionals(expression: Expression): Conditional[] {
  if (expression.type === 'conditional') return [expression]
  if (expression.type === 'call') return expression.args.flatMap(listConditionals)
  return expression.type === 'tuple' ? expression.items.flatMap(listConditionals) : []
}

/** `value` is undefined unless the part is turned off. */
const declarePart = (
  { id, address, origin }: DeclaredResource,
  { key, span, definition, value }: { key: string; span: Span; definition: string; value: HclValue | undefined },
): DeclaredResource => ({
  id: `${id} ${key}`,
  address: `${address} ${key}`,
  origin: { file: origin.file, start: span.start, end: span.end },
  definition,
  disabled: value === undefined ? undefined : { fingerprint: fingerprintOf(value) },
})
