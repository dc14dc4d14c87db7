/** Merges the diff blocks for copies of one object that overlays, components or releases have renamed. */
import { type DraftBlock, diffLocationKey, distinct, joinDiffBlocks } from './blocks.ts'
import type { DraftLine } from './lines.ts'

/** A word of a block. In `pattern`, the copy's namespace and name are replaced by "<namespace>" and "<name>". */
interface Word {
  text: string
  pattern: string
}

interface TokenizedBlock {
  block: DraftBlock
  /** The copy's value for each placeholder. */
  values: Readonly<Record<string, string>>
  /** The words of each line. */
  words: Word[][]
}

/** Merges blocks from the same source location whose lines differ only in each copy's namespace and name. */
export function joinCopiedBlocks(blocks: readonly DraftBlock[]): DraftBlock[] {
  const keyOf = ({ location, lines }: DraftBlock) =>
    JSON.stringify([
      location && diffLocationKey(location),
      location?.release?.uri,
      lines.map(({ sign, danger, text, counts }) => [sign, danger, counts, text.split(' ').length]),
    ])
  return [...Map.groupBy(blocks, keyOf).values()].flatMap(similar => groupAlike(copiesOf(similar)).map(mergeCopies))
}

function copiesOf(blocks: readonly DraftBlock[]): TokenizedBlock[] {
  const names = withoutCommonParts(blocks.map(({ location }) => location?.name ?? ''))
  return blocks.map((block, i) => {
    const values = { '<namespace>': block.location?.namespace ?? '', '<name>': names[i] ?? '' }
    const wordOf = (text: string) => ({ text, pattern: withPlaceholders(text, values) })
    return { block, values, words: block.lines.map(({ text }) => text.split(' ').map(wordOf)) }
  })
}

/** "web-proxy" and "db-proxy" become "web" and "db". */
function withoutCommonParts(names: readonly string[]): string[] {
  let lists = names.map(name => name.split('-'))
  const isCommon = (index: number) => lists.every(parts => parts.length > 1 && parts.at(index) === lists[0]?.at(index))
  while (isCommon(0)) lists = lists.map(parts => parts.slice(1))
  while (isCommon(-1)) lists = lists.map(parts => parts.slice(0, -1))
  return lists.map(parts => parts.join('-'))
}

/**
 * Replaces each value in `word` with its placeholder, at alphanumeric boundaries. Longer values go first, because they
 * can contain shorter values.
 */
function withPlaceholders(word: string, values: Readonly<Record<string, string>>): string {
  const replacements = Object.entries(values)
    .filter(([, value]) => value !== '')
    .sort(([, a], [, b]) => b.length - a.length)
  let pattern = withBounds(word)
  for (const [placeholder, value] of replacements) pattern = pattern.replaceAll(withBounds(value), placeholder)
  return pattern.replaceAll('\0', '')
}

const withBounds = (text: string): string => text.replace(/[a-z\d]+/gi, '\0$&\0')

function groupAlike(copies: readonly TokenizedBlock[]): TokenizedBlock[][] {
  const groups: TokenizedBlock[][] = []
  for (const copy of copies) {
    const group = groups.find(members => members.every(member => areAlike(member, copy)))
    if (group) group.push(copy)
    else groups.push([copy])
  }
  return groups
}

const areAlike = (a: TokenizedBlock, b: TokenizedBlock): boolean =>
  a.words.every((line, i) =>
    line.every(({ text, pattern }, k) => text === b.words[i]?.[k]?.text || pattern === b.words[i]?.[k]?.pattern),
  )

/**
 * Merges the diff blocks for renamed copies of one object. A word that differs between the copies is replaced by its
 * pattern: "dev/web" and "prod/web" become a word with "<namespace>". A name that all copies share stays.
 */
function mergeCopies(copies: readonly TokenizedBlock[]): DraftBlock {
  const [{ block: firstBlock, values, words }] = copies as [TokenizedBlock]
  const sharedValues = Object.entries(values).filter(([key, value]) => copies.every(copy => copy.values[key] === value))
  const withSharedValues = (pattern: string) =>
    sharedValues.reduce((text, [key, value]) => text.replaceAll(key, value), pattern)
  const lines = firstBlock.lines.map((line, lineIndex): DraftLine => {
    const mergedWords = words[lineIndex]?.map(({ text, pattern }, wordIndex) =>
      copies.every(copy => copy.words[lineIndex]?.[wordIndex]?.text === text) ? text : withSharedValues(pattern),
    )
    const dependsOn = distinct(copies.flatMap(({ block }) => block.lines[lineIndex]?.dependsOn ?? []))
    return { ...line, text: mergedWords?.join(' ') ?? line.text, ...(dependsOn.length > 0 && { dependsOn }) }
  })
  return joinDiffBlocks(
    copies.map(({ block }) => block),
    lines,
  )
}
