import type { Diagnostic, DiagnosticCollection, Uri } from 'vscode'

/** A diagnostic collection that stores all diagnostics, but only displays the ones that pass a filter. */
export interface FilteredCollection extends DiagnosticCollection {
  /** Reapplies the filter to these files, or to all files. */
  filterAgain(uris?: readonly Uri[]): void
}

type Shown = (uri: Uri, diagnostics: readonly Diagnostic[]) => Diagnostic[]

/**
 * Wraps a collection so that it only shows filtered diagnostics, but keeps the originals for `filterAgain`. `onChanged`
 * is called after the diagnostics of a file were set or deleted.
 */
export function createFilteredCollection(
  collection: DiagnosticCollection,
  filterDiagnostics: Shown,
  onChanged: (uri: Uri) => void,
): FilteredCollection {
  const diagnosticsByUri = new Map<string, { uri: Uri; diagnostics: readonly Diagnostic[] }>()
  const setOne = (uri: Uri, diagnostics: readonly Diagnostic[] | undefined): void => {
    if (diagnostics) diagnosticsByUri.set(String(uri), { uri, diagnostics })
    else diagnosticsByUri.delete(String(uri))
    collection.set(uri, diagnostics && filterDiagnostics(uri, diagnostics))
    onChanged(uri)
  }
  return {
    name: collection.name,
    set(
      uriOrEntries: Uri | readonly (readonly [Uri, readonly Diagnostic[] | undefined])[],
      newDiagnostics?: readonly Diagnostic[],
    ): void {
      if (isList(uriOrEntries)) for (const [uri, diagnostics] of uriOrEntries) setOne(uri, diagnostics)
      else setOne(uriOrEntries, newDiagnostics)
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
        const storedEntry = diagnosticsByUri.get(String(uri))
        if (!storedEntry) continue
        const visibleDiagnostics = filterDiagnostics(uri, storedEntry.diagnostics)
        // set() triggers the event that leads here, so only differences are set.
        if (visibleDiagnostics.length !== collection.get(uri)?.length) collection.set(uri, visibleDiagnostics)
      }
    },
  }
}

const isList = (
  value: Uri | readonly (readonly [Uri, readonly Diagnostic[] | undefined])[],
): value is readonly (readonly [Uri, readonly Diagnostic[] | undefined])[] => Array.isArray(value)
