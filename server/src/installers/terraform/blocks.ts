/** Expands `count`, `for_each` and dynamic blocks. */

import { failRendering, RenderError, spendSteps } from '../../helm/model/failure.ts'
import type { Origin } from '../../helm/model/types.ts'
import type { Span } from '../../yaml/tree.ts'
import { attempt } from '../attempt.ts'
import { evaluateHcl, type HclScope, withNames } from './hcl/evaluate.ts'
import type { Block, Body } from './hcl/syntax.ts'
import {
  createUnknown,
  deriveUnknown,
  type HclMap,
  type HclValue,
  isUnknown,
  listHclEntries,
  toNumber,
  toText,
  type UnknownValue,
} from './hcl/values.ts'

/** The scope of a module's file. */
export interface FileScope extends HclScope {
  /** The source of a span of this file. */
  textOf(span: Span): string
  locate(span: Span): Origin
}

const bindName = (scope: FileScope, name: string, fields: Record<string, HclValue>): FileScope => ({
  ...scope,
  ...withNames(scope, new Map([[name, new Map(Object.entries(fields))]])),
})

/** An expression that fails is unknown, because the fault can be Whichrule's. A missing attribute is null. */
export function readAttribute({ attributes }: Body, name: string, scope: FileScope): HclValue {
  const attribute = attributes.get(name)
  if (!attribute) return null
  const value = attempt(() => evaluateHcl(attribute.value, scope))
  if (!(value instanceof RenderError)) return value
  const cause = { why: 'not-evaluated', origin: scope.locate(attribute) } as const
  return { ...createUnknown(`the expression for ${name}`, scope.textOf(attribute)), cause }
}

export interface Instance {
  /** Undefined without `count` and `for_each`. */
  key: HclValue | undefined
  scope: FileScope
}

export const repetitionOf = ({ attributes }: Body): 'count' | 'for_each' | undefined =>
  (['count', 'for_each'] as const).find(name => attributes.has(name))

/** Creates one instance of a repeated block. */
export function createInstance(block: Body, scope: FileScope, key: HclValue, value: HclValue): Instance {
  return repetitionOf(block) === 'count'
    ? { key, scope: bindName(scope, 'count', { index: key }) }
    : { key, scope: bindName(scope, 'each', { key, value }) }
}

export function listInstances(block: Body, scope: FileScope): Instance[] | UnknownValue {
  const repetition = repetitionOf(block)
  if (!repetition) {
    // OpenTofu's alternative to count = CONDITION ? 1 : 0.
    const lifecycle = block.blocks.find(({ type }) => type === 'lifecycle')
    const enabled = lifecycle ? readAttribute(lifecycle, 'enabled', scope) : null
    if (isUnknown(enabled)) return enabled
    return enabled === null || enabled === true || enabled === 'true' ? [{ key: undefined, scope }] : []
  }
  const value = readAttribute(block, repetition, scope)
  if (isUnknown(value)) return value
  const entries = attempt(() => {
    // Terraform rejects a list, so this is a set whose type was lost, as in CONDITION ? toset(["a"]) : [].
    if (repetition === 'for_each') return listHclEntries(Array.isArray(value) ? new Set(value) : value)
    if (toNumber(value) < 0) failRendering('the count is negative')
    spendSteps(10 * toNumber(value))
    return listHclEntries(Array.from({ length: toNumber(value) }, () => null))
  })
  if (entries instanceof RenderError || entries.some(([key]) => typeof key === 'object'))
    return deriveUnknown(`an invalid ${repetition}`, [value])
  return entries.map(([key, item]) => createInstance(block, scope, key, item))
}

export interface NestedBlock {
  block: Block
  scope: FileScope
  /** Set for a dynamic block whose `for_each` is unknown. */
  repeatedBy?: UnknownValue
}

export const typeOfBlock = ({ type, labels }: Block): string => (type === 'dynamic' ? (labels[0] ?? '') : type)

/** Lists the blocks of one type, with those that dynamic blocks generate. */
export function listNestedBlocks({ blocks }: Body, type: string, scope: FileScope): NestedBlock[] {
  return blocks
    .filter(block => typeOfBlock(block) === type)
    .flatMap(block => (block.type === 'dynamic' ? expandDynamicBlock(block, scope) : [{ block, scope }]))
}

function expandDynamicBlock(dynamic: Block, scope: FileScope): NestedBlock[] {
  const block = dynamic.blocks.find(({ type }) => type === 'content')
  if (!block) return []
  const iterator = dynamic.attributes.get('iterator')?.value
  const name = iterator?.type === 'variable' ? iterator.name : typeOfBlock(dynamic)
  const collection = readAttribute(dynamic, 'for_each', scope)
  const entries = attempt(() => listHclEntries(collection))
  if (!(entries instanceof RenderError))
    return entries.map(([key, value]) => ({ block, scope: bindName(scope, name, { key, value }) }))
  const repeatedBy = deriveUnknown('an invalid for_each', [collection])
  return [{ block, scope: bindName(scope, name, { key: repeatedBy, value: repeatedBy }), repeatedBy }]
}

/** Reads the attributes of a block that are not null, without its nested blocks. */
export function readAttributes(block: Body, scope: FileScope): HclMap {
  const entries = [...block.attributes.keys()].map(name => [name, readAttribute(block, name, scope)] as const)
  return new Map(entries.filter(([, value]) => value !== null))
}

export const evaluateBlock = (block: Block, scope: FileScope): HclValue => [
  readAttributes(block, scope),
  ...[...new Set(block.blocks.map(typeOfBlock))].flatMap(type =>
    listNestedBlocks(block, type, scope).map(nested => evaluateBlock(nested.block, nested.scope)),
  ),
]

/** Formats the key of an instance, as in an address. */
export const formatInstanceKey = (key: HclValue | undefined): string =>
  key === undefined || isUnknown(key) ? '' : `[${toText(key)}]`
