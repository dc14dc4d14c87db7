import type { Span } from './tree.ts'

/** Keys and 0-based item numbers from the root of a document. */
export type Path = readonly (string | number)[]

/** The part of the text that a problem refers to: a key, its value, or the whole entry or item. */
export interface Place {
  path: Path
  part: 'key' | 'value' | 'entry'
  /** The path within the JSON that the string at `path` contains. */
  inside?: Path
  /** The exact place, if a path cannot express it: a syntax error, or the second of two equal keys. */
  span?: Span
}

export const startsWith = (path: Path, start: Path): boolean => start.every((step, i) => path[i] === step)
export const isSamePath = (a: Path | undefined, b: Path): boolean => a?.length === b.length && startsWith(a, b)

export const atKey = (path: Path): Place => ({ path, part: 'key' })
export const atValue = (path: Path): Place => ({ path, part: 'value' })
export const atEntry = (path: Path): Place => ({ path, part: 'entry' })

const PLAIN_KEY = /^[A-Za-z_][A-Za-z0-9_]*$/

/** "rules[0].resources", "metadata.labels['app.kubernetes.io/name']". All keys of annotations are in brackets. */
export function formatPath(path: Path): string {
  let out = ''
  for (const step of path) {
    if (typeof step === 'number') out += `[${step}]`
    else if (PLAIN_KEY.test(step) && !out.endsWith('metadata.annotations')) out += out === '' ? step : `.${step}`
    else out += `['${step.replaceAll('\\', '\\\\').replaceAll("'", "\\'")}']`
  }
  return out
}

/** Within JSON in a string, every key is in double quotes: "annotations['x'][\"mwan3rules\"][0]". */
export const formatPlace = (outer: Path, { path, inside = [] }: Place): string =>
  formatPath([...outer, ...path]) + inside.map(step => `[${JSON.stringify(step)}]`).join('')
