/** Reads the arguments of a block that may grant access, also those in nested blocks. */

import type { Origin } from '../../../helm/model/types.ts'
import { elidePlaceholders, PLACEHOLDER } from '../../../yaml/placeholder.ts'
import type { FileScope } from '../blocks.ts'
import { listNestedBlocks, readAttribute, typeOfBlock } from '../blocks.ts'
import type { Block } from '../hcl/syntax.ts'
import type { HclMap, HclValue } from '../hcl/values.ts'
import { deriveUnknown, isCollectionValue, isHclList, isHclMap, isUnknown } from '../hcl/values.ts'
import { toPattern } from '../releases.ts'

const SKIPPED = /^(?:count|for_each|depends_on|providers?|lifecycle|timeouts|tags|labels|description|source|version)$/

/** Returns a map in which each type of nested block is a list of maps. */
export function readBlockArguments(
  block: Block,
  scope: FileScope,
  isRead = (name: string) => !SKIPPED.test(name),
): HclMap {
  const attributes = [...block.attributes.keys()]
    .filter(isRead)
    .map(name => [name, readAttribute(block, name, scope)] as const)
  const blocks = [...new Set(block.blocks.map(typeOfBlock))].filter(isRead).map(type => {
    const items = listNestedBlocks(block, type, scope).map(nested => readBlockArguments(nested.block, nested.scope))
    return [type, items] as const
  })
  const args = new Map<string, HclValue>([...attributes, ...blocks])
  scope.place(args, block)
  return args
}

/** Returns null for a field that is not set, and an unknown value for a field of one. */
export function argumentOf(value: HclValue | undefined, name: string): HclValue {
  const owner = isHclList(value) ? value[0] : value
  if (isUnknown(owner)) return owner.member?.(name) ?? deriveUnknown(name, [owner])
  return (isHclMap(owner) ? owner.get(name) : undefined) ?? null
}

/** An unknown collection has one unknown item, which stands for all. */
export function itemsOf(value: HclValue): HclValue[] {
  if (isCollectionValue(value)) return [...value.values()]
  return value === null ? [] : [value]
}

/** Names a principal or a member by its text, or else by the expression that gives it. */
export function nameMember(value: HclValue): string {
  if (!isUnknown(value)) return toPattern(value)
  const { principal, pattern = '', title } = value
  if (principal !== undefined || !/\w/.test(pattern)) return principal ?? title
  // A role whose whole name is unknown could not be told from another.
  return elidePlaceholders(
    pattern.replace(new RegExp(`(?<=[/:])${PLACEHOLDER}+$`), () => `…(${value.parts?.at(-1)?.title ?? title})`),
  )
}

/** Finds a word in the text of a block. */
export function locateWord(word: string, { file, start, end }: Origin): Origin | undefined {
  const offset = file.text().slice(start, end).indexOf(word)
  return offset < 0 ? undefined : { file, start: start + offset, end: start + offset + word.length }
}
