import { once } from '../../base/memoize.ts'
import type { YamlDocument } from '../document.ts'
import type { Collection } from '../tree.ts'
import type { DocumentPart } from './document-part.ts'
import { detectLineEnding } from './lines.ts'
import type { Quote } from './quote.ts'
import { type Sample, sampleStyleAround } from './sample.ts'

/** The parts of a document's style that new values have to match. */
export interface DocumentStyle {
  json: boolean
  break: string
  /** The indentation of a nested block mapping, and of lines in a flow collection. */
  step(): number
  /** The columns from a key to the dashes of its sequence. */
  dash(): number
  /** The columns from a dash to its value. */
  gap(): number
  /** The space after commas and colons in flow collections. */
  space(): string
  /** Flow mappings, and flow sequences that contain collections, have several lines. */
  multilineMaps(): boolean
  multilineLists(): boolean
  keys(): Quote
  /** The quotes of a string after a key. For an item, the key of its sequence. */
  quoteOf(key: string, isItem: boolean): Quote
  /** Lists of scalars after a key are in brackets. */
  usesFlowList(key: string): boolean
}

/**
 * Detects the formatting around the collection `near`; the nearest example wins. `above` lists its ancestors from the
 * root. Sampling is lazy, because most edits need no style.
 */
export function detectStyleAround(
  document: DocumentPart,
  near: Collection,
  key: string,
  above: readonly Collection[],
): DocumentStyle {
  const sample = once(() => sampleStyleAround(document, near, key, above))
  return document.format === 'json' ? jsonStyle(document, sample) : yamlStyle(document, sample)
}

/**
 * Returns the formatting for new YAML, as lazily sampled from the document, with defaults. In the sample's maps, the
 * key "" holds the fallback for all other keys.
 */
function yamlStyle({ text }: YamlDocument, sample: () => Sample): DocumentStyle {
  return {
    json: false,
    break: detectLineEnding(text),
    space: () => ' ',
    step: () => sample().step ?? 2,
    dash: () => sample().dash ?? sample().step ?? 2,
    gap: () => sample().gap ?? 2,
    multilineMaps: () => sample().multilineMaps ?? false,
    multilineLists: () => sample().multilineLists ?? false,
    keys: () => sample().keys ?? 'plain',
    quoteOf(key, isItem) {
      const quotesByKey = isItem ? sample().items : sample().values
      return quotesByKey.get(key) ?? quotesByKey.get('') ?? 'plain'
    },
    usesFlowList: key => sample().brackets.get(key) ?? sample().brackets.get('') ?? true,
  }
}

const jsonStyle = (document: YamlDocument, sample: () => Sample): DocumentStyle => ({
  ...yamlStyle(document, sample),
  json: true,
  space: () => sample().space ?? ' ',
  keys: () => 'double',
  quoteOf: () => 'double',
  usesFlowList: () => true,
})
