/** Renders proposed edits, with the buttons that apply them. */

import { formatFileLine, withPeriod } from '../../../server/src/api/answer-notes.ts'
import { escapeXml } from '../../../server/src/base/escape-xml.ts'
import { formatQuantity } from '../../../server/src/base/wording.ts'
import type { AllowResult, EditedFile } from '../../../server/src/lsp/protocol.ts'
import { shortestUniqueFileNames } from '../base/file-names.ts'
import { buttonHtml, foldHtml, sentencePartHtml } from '../page/html.ts'

export type Edit = AllowResult['edits'][number]

export const EDIT_COMMANDS = {
  apply: 'whichrule.applyEdit',
  openDiff: 'whichrule.openEditDiff',
  cancel: 'whichrule.cancelEdits',
} as const

type EditCommands = Record<keyof typeof EDIT_COMMANDS, string>

/** The lines that an edit removes and adds at one place. */
interface Hunk {
  placeHtml: string
  removed: string[]
  added: string[]
}

/** Renders the proposed edits, with the best edit expanded. */
export function editsHtml({ edits, reason }: AllowResult, commands: EditCommands = EDIT_COMMANDS): string {
  const reasonHtml = reason ? `<p class="row"><span class="label">${escapeXml(reason)}</span></p>` : ''
  return edits.map((edit, index) => editHtml(edit, index, commands)).join('') + reasonHtml
}

/** The steps that an edit leaves to the user. */
export const adviceHtml = (advice: readonly string[]): string =>
  advice.map(step => `<p class="row block for-depends"><span class="label">${escapeXml(step)}</span></p>`).join('')

/**
 * Renders one edit. The buttons come before the diff, so that Apply is never visible without the side effects and
 * advice.
 */
function editHtml(edit: Edit, index: number, commands: EditCommands): string {
  const [title = '', ...sideEffects] = edit.sentences
  const hunks = listHunks(edit)
  const size = formatQuantity(hunks.flatMap(({ removed, added }) => [...removed, ...added]).length, 'line')
  const summary = `<span class="label">${escapeXml(title)}</span> <span class="description">· ${size}</span>`
  const body = [
    ...sideEffects.map(sentence => `<p class="side-effect">${escapeXml(withPeriod(sentence))}</p>`),
    adviceHtml(edit.advice),
    '<p class="buttons">',
    buttonHtml('Apply', { command: commands.apply, parameters: [index] }),
    buttonHtml('Open Diff', { command: commands.openDiff, parameters: [index] }, 'secondary'),
    buttonHtml('Cancel', { command: commands.cancel }, 'secondary'),
    '</p>',
    ...hunks.map(hunkHtml),
  ]
  return `<div class="edit">${foldHtml(`edit ${index} ${edit.title}`, summary, body.join(''), index === 0)}</div>`
}

function listHunks({ files, objects }: Edit): Hunk[] {
  const names = shortestUniqueFileNames(files.map(({ uri }) => uri))
  const hunks = files.flatMap(file => listFileHunks(file, names.get(file.uri) ?? file.uri))
  return objects === undefined ? hunks : [...hunks, { placeHtml: 'New objects', removed: [], added: linesOf(objects) }]
}

/** Converts a file's edits to diff hunks, each with a link to its location. A new file is a single hunk. */
function listFileHunks({ uri, before: oldText, edits }: EditedFile, name: string): Hunk[] {
  if (oldText === undefined) {
    const added = edits.flatMap(({ newText }) => linesOf(newText))
    return [{ placeHtml: escapeXml(`New file ${name}`), removed: [], added }]
  }
  const oldLines = linesOf(oldText)
  return edits.map(({ range, newText }) => {
    const removed = oldLines.slice(range.start.line, range.end.line + (range.end.character > 0 ? 1 : 0))
    const linesAbove = oldLines.slice(0, range.start.line)
    return {
      placeHtml: sentencePartHtml({ text: formatFileLine(name, range), place: { uri, range } }),
      removed,
      added: removed.length > 0 ? linesOf(newText) : alignInsertion(linesOf(newText), linesAbove),
    }
  })
}

/**
 * Makes inserted lines start with their object or item. If they end like the lines above them, the same insertion can
 * also start further up. As in Git's indent heuristic, the least indented start wins.
 */
function alignInsertion(added: readonly string[], linesAbove: readonly string[]): string[] {
  let best = [...added]
  for (let shift = 1; shift < added.length && added.at(-shift) === linesAbove.at(-shift); shift++) {
    const shifted = [...added.slice(-shift), ...added.slice(0, -shift)]
    if (indentOf(shifted[0]) <= indentOf(best[0])) best = shifted
  }
  return best
}

const indentOf = (line = ''): number => line.search(/\S|$/)

const linesOf = (text: string): string[] => (text === '' ? [] : text.replace(/\r?\n$/, '').split(/\r?\n/))

/** Renders a hunk without its common indentation, because the view can be narrow. */
function hunkHtml({ placeHtml, removed, added }: Hunk): string {
  const indents = [...removed, ...added].map(line => line.search(/\S/)).filter(indent => indent >= 0)
  const shared = Math.min(...indents)
  const lines = [
    ...removed.map(line => `<del class="closes">${lineHtml('-', line.slice(shared))}</del>`),
    ...added.map(line => `<ins class="opens">${lineHtml('+', line.slice(shared))}</ins>`),
  ]
  return `<p>${placeHtml}</p><pre>${lines.join('')}</pre>`
}

/** The indentation is an element of its own, so that a long line wraps below its text. */
const lineHtml = (sign: string, line: string): string =>
  `<span class="indent">${sign} ${line.slice(0, indentOf(line))}</span>${escapeXml(line.trimStart())}`
