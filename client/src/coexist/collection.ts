import type { Diagnostic, DiagnosticCollection, Uri } from 'vscode'

/** A diagnostic collection that stores all diagnostics, but only displays the ones that pass a filter. */
export interface FilteredCollection extends DiagnosticCollection {
  /** Reapplies the filter to these files, or to all files. */
  filterAgain(uris?: readonly Uri[]): void
}

type Shown = (uri: Uri, diagnostics: readonly Diagnostic[]) => Diagnostic[]

/** `onChanged` is called after the diagnostics of a file were set or deleted. */
export function createFilteredCollection(
  collection: DiagnosticCollection,
  shown: Shown,
  onChanged: (uri: Uri) => void,
): FilteredCollection {
  const diagnosticsByUri = new Map<string, { uri: Uri; diagnostics: readonly Diagnostic[] }>()
  const setOne = (uri: Uri, diagnostics: readonly Diagnostic[] | undefined): void => {
    if (diagnostics) diagnosticsByUri.set(String(uri), { uri, diagnostics })
    else diagnosticsByUri.delete(String(uri))
    collection.set(uri, diagnostics && shown(uri, diagnostics))
    onChanged(uri)
  }
  return {
    name: collection.name,
    set(
      first: Uri | readonly (readonly [Uri, readonly Diagnostic[] | undefined])[],
      second?: readonly Diagnostic[],
    ): void {
      if (isList(first)) for (const [uri, diagnostics] of first) setOne(uri, diagnostics)
      else setOne(first, second)
    },
    delete: uri => setOne(uri, undefined),
    clear() {
      diagnosticsByUri.clear()
      collection.clear()
    },
    dispose() {
      diagnosticsByUri.clear()
      collection.dispose()
    },
    forEach: (callback, thisArg) => collection.forEach(callback, thisArg),
    get: uri => collection.get(uri),
    has: uri => diagnosticsByUri.has(String(uri)),
    [Symbol.iterator]: () => collection[Symbol.iterator](),
    filterAgain(uris = Array.from(diagnosticsByUri.values(), ({ uri }) => uri)) {
      for (const uri of uris) {
        const known = diagnosticsByUri.get(String(uri))
        if (!known) continue
        const next = shown(uri, known.diagnostics)
        // set() triggers the event that leads here, so only differences are set.
        if (next.length !== collection.get(uri)?.length) collection.set(uri, next)
      }
    },
  }
}

const isList = (
  value: Uri | readonly (readonly [Uri, readonly Diagnostic[] | undefined])[],
): value is readonly (readonly [Uri, readonly Diagnostic[] | undefined])[] => Array.isArray(value)
