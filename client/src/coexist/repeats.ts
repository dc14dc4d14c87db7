/** The fields of a diagnostic that are needed to detect that another extension reports the same problem. */
export interface DiagnosticKey {
  code: string | undefined
  source: string | undefined
  range: Range
}

interface Position {
  line: number
  character: number
}

interface Range {
  start: Position
  end: Position
}

/** Problems that every YAML parser finds, whatever the document is about. */
const ABOUT_YAML: ReadonlySet<string | undefined> = new Set(['yaml/syntax', 'yaml/duplicate-key'])

/** What kube-apiserver rejects, a schema can also reject. */
const isAboutSchema = (code: string | undefined): boolean => code?.startsWith('apiserver/') === true

/** Red Hat's diagnostics have the source "yaml-schema: URL" if they come from a schema that has a URL. */
const isFromOther = (source: string | undefined): boolean =>
  source === 'YAML' || source?.startsWith('yaml-schema:') === true

/**
 * Removes our diagnostics that the other extension also reports. Syntax errors are compared by line, with a tolerance
 * of one line, because parsers differ if an error only shows on the next line. For rejections, see `findSameRejection`.
 */
export function removeRepeatedDiagnostics<D>(
  ownDiagnostics: readonly D[],
  otherDiagnostics: readonly D[],
  toKey: (diagnostic: D) => DiagnosticKey,
): D[] {
  const otherRanges = otherDiagnostics
    .map(toKey)
    .filter(({ source }) => isFromOther(source))
    .map(({ range }) => range)
  const isNear = ({ range }: DiagnosticKey): boolean =>
    otherRanges.some(({ start, end }) => range.start.line <= end.line + 1 && start.line <= range.end.line + 1)
  const ownKeys = ownDiagnostics.map(toKey)
  const rejections = ownKeys.filter(({ code }) => isAboutSchema(code))
  const repeats = new Set([
    ...ownKeys.filter(key => ABOUT_YAML.has(key.code) && isNear(key)),
    ...otherRanges.map(({ start }) => findSameRejection(start, rejections)),
  ])
  return ownDiagnostics.filter((_, i) => !repeats.has(ownKeys[i]))
}

const compare = (a: Position, b: Position): number => a.line - b.line || a.character - b.character

/**
 * Finds our rejection for the other extension's diagnostic that begins at `position`. That extension marks the content
 * of a mapping or list, where we mark its dash or key. Returns undefined if several are equally close.
 */
function findSameRejection(position: Position, rejections: readonly DiagnosticKey[]): DiagnosticKey | undefined {
  const tests: ((range: Range) => boolean)[] = [
    ({ start }) => compare(start, position) === 0,
    ({ start, end }) => compare(start, position) < 0 && compare(position, end) < 0,
    ({ start, end }) => end.line === position.line - 1 && start.character < position.character,
  ]
  const closest = tests.map(test => rejections.filter(({ range }) => test(range))).find(({ length }) => length > 0)
  return closest?.length === 1 ? closest[0] : undefined
}
