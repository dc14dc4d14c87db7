/**
 * Tells the tab of a deleted file from a file with unsaved changes. An editor keeps the tab when a checkout deletes its
 * file, and LSP does not say whether a document is dirty. So the text is compared with the versions that the disk had.
 */
export interface SavedState {
  /** Records the text on disk, or undefined if there is no such file. */
  setDiskText(text: string | undefined): void
  /** Records that the editor has written the current text. */
  markSaved(): void
  /**
   * Whether the file is gone, and the editor has no unsaved changes. A file that the server has never seen on disk is not
   * deleted. It is new, or in a file system that only the editor can read.
   */
  isDeleted(): boolean
}

/** Creates the state of a file that was just opened. `readEditorText` returns its current text. */
export function trackSavedState(readEditorText: () => string): SavedState {
  let onDisk: 'never' | 'now' | 'earlier' = 'never'
  let savedTexts: string[] = []
  const isEditorText = (text: string) => withoutCarriageReturns(text) === withoutCarriageReturns(readEditorText())

  /** An earlier version stays while the editor shows it, because the editor can reload a file later than the server. */
  function addSavedText(text: string): void {
    savedTexts = [text, ...savedTexts.filter(isEditorText).slice(0, 1)]
  }

  return {
    setDiskText(text) {
      if (text !== undefined) {
        onDisk = 'now'
        addSavedText(text)
      } else if (onDisk === 'now') onDisk = 'earlier'
    },
    markSaved() {
      if (onDisk === 'earlier') onDisk = 'now'
      addSavedText(readEditorText())
    },
    isDeleted: () => onDisk === 'earlier' && savedTexts.some(isEditorText),
  }
}

/** An editor gives all lines of a file the same line break. */
const withoutCarriageReturns = (text: string): string => text.replaceAll('\r', '')
