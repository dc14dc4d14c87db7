import { formatFileLine } from '../../../server/src/api/answer-notes.ts'
import type { AnswerProvenance } from '../../../server/src/api/target.ts'
import type { Range } from '../../../server/src/api/text.ts'
import { formatCommandUri } from '../../../server/src/base/command-uri.ts'
import { escapeXml } from '../../../server/src/base/escape-xml.ts'
import { fileNameOfUri } from '../base/file-names.ts'
import { DOWNLOAD, withDownloadButton } from '../download/texts.ts'
import { BUTTON_SCRIPT, PANEL_SCRIPT, type PageCommand } from './buttons.ts'

/** The command that links in a page run, with the URI and range of a place. */
export const REVEAL = 'whichrule.reveal'

/** A part of a sentence, with the place of what it names. */
export interface SentencePart {
  text: string
  place?: { uri: string; range: Range }
}

interface PageParts {
  title: string
  nonce: string
  body: string
  /**
   * A constant text, which must not contain anything from a file. It can use `editor`, VS Code's API for webviews. Default:
   * the script of a panel.
   */
  script?: string
}

/**
 * Renders a complete webview page in the editor's theme. Its Content Security Policy blocks everything but the styles
 * and the script with the nonce.
 */
export function renderPageHtml({ title, nonce, body, script = PANEL_SCRIPT }: PageParts): string {
  const policy = `default-src 'none'; style-src 'nonce-${nonce}'; script-src 'nonce-${nonce}'`
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="UTF-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<title>${escapeXml(title)}</title>
<style nonce="${nonce}">${STYLE}</style>
</head>
<body>
<main>
${body}
</main>
<script nonce="${nonce}">${BUTTON_SCRIPT}${script}</script>
</body>
</html>`
}

export const SHOW_OUTPUT = 'whichrule.showOutput'

/** The page that replaces a result which cannot be computed. */
export function renderProblemPage(title: string, { text, place }: SentencePart, nonce: string): string {
  const link = place
    ? sentencePartHtml({ text: formatFileLine(fileNameOfUri(place.uri), place.range), place })
    : `<a href="${formatCommandUri(SHOW_OUTPUT)}">Show Output</a>`
  const body = `<h1>${escapeXml(title)}</h1>\n<p class="block for-no-match" role="alert">${escapeXml(text)} ${link}</p>`
  return renderPageHtml({ title, nonce, body })
}

/** A table whose cells already contain HTML. */
export function tableHtml(
  heads: readonly string[],
  rows: readonly { cells: readonly string[]; look?: string }[],
  layout: 'words' | 'names' | 'log' | 'levels' = 'words',
): string {
  const head = heads.map(text => `<th scope="col">${escapeXml(text)}</th>`).join('')
  const cellHtml = (html: string) => `<td>${html}</td>`
  const body = rows.map(({ cells, look = '' }) => `<tr class="${look}">${cells.map(cellHtml).join('')}</tr>`).join('\n')
  return `<table class="${layout}"><thead><tr>${head}</tr></thead><tbody>${body}</tbody></table>`
}

/** A list of notes, or nothing if there are none. */
export const notesHtml = (notes: readonly string[]): string =>
  notes.length > 0 ? `<ul class="notes">${notes.map(note => `<li>${note}</li>`).join('')}</ul>` : ''

/** The notes of an answer as plain texts, with the button for a download above them if one would complete the answer. */
export function answerNotesHtml(
  answerNotes: readonly string[],
  about: Pick<AnswerProvenance, 'needsDownload'>,
  canDownload: boolean,
): string {
  const { notes, hasButton } = withDownloadButton(answerNotes, about, canDownload)
  const button = `<p>${buttonHtml(DOWNLOAD.title, { command: DOWNLOAD.command })}</p>`
  return (hasButton ? button : '') + notesHtml(notes.map(escapeXml))
}

export const sentencePartHtml = ({ text, place }: SentencePart): string =>
  place ? `<a href="${escapeXml(linkTo(place))}">${escapeXml(text)}</a>` : escapeXml(text)

/** A link whose label is its tooltip, and what screen readers say in place of its HTML. */
export const linkHtml = (html: string, place: NonNullable<SentencePart['place']>, label: string): string =>
  `<a href="${escapeXml(linkTo(place))}" title="${escapeXml(label)}" aria-label="${escapeXml(label)}">${html}</a>`

const linkTo = ({ uri, range }: NonNullable<SentencePart['place']>): string => formatCommandUri(REVEAL, uri, range)

/** A button that runs a command, which the page's panel or view must list. */
export const buttonHtml = (title: string, action: PageCommand, look: 'primary' | 'secondary' = 'primary'): string =>
  `<button type="button" class="${look}" data-action="${escapeXml(JSON.stringify(action))}">${escapeXml(title)}</button>`

/** A part that the user can unfold. The id finds it again after the page has changed. */
export const foldHtml = (id: string, summaryHtml: string, bodyHtml: string, isOpen = false): string =>
  `<details data-id="${escapeXml(id)}"${isOpen ? ' open' : ''}><summary class="row">${summaryHtml}</summary>${bodyHtml}</details>`

const STYLE = `
body { color: var(--vscode-foreground); font-family: var(--vscode-font-family); font-size: var(--vscode-font-size); overflow-wrap: anywhere; }
body[aria-busy="true"] main { visibility: hidden; }
body[aria-busy="true"]::before { content: "Updating..."; position: fixed; top: 1em; }
pre { overflow-x: auto; }
h1 { font-size: 1.3em; margin: 1em 0 0.5em; }
h2 { font-size: 1.1em; margin: 1.5em 0 0.3em; }
h3 { font-size: 1em; margin: 1em 0 0.3em; }
table { border-collapse: collapse; margin: 0 0 0.8em; width: 100%; }
th, td { border-bottom: 1px solid var(--vscode-editorWidget-border, transparent); padding: 0.2em 0.8em 0.2em 0; text-align: left; vertical-align: top; }
th { color: var(--vscode-descriptionForeground); font-weight: normal; }
td { overflow-wrap: normal; }
.reach td, .names td, .log td:first-child, details { overflow-wrap: anywhere; }
details, .names td { min-width: 6.5em; }
.reach table { table-layout: fixed; }
.reach th:first-child { width: 7em; }
.names { table-layout: fixed; }
.levels td + td { width: 1%; white-space: nowrap; }
.levels summary span { display: block; contain: inline-size; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.matrix { width: auto; }
.matrix thead th { position: sticky; top: 0; background: var(--vscode-editor-background); vertical-align: bottom; }
.matrix tbody th { color: inherit; }
.matrix [scope="rowgroup"] { font-weight: bold; padding-top: 0.8em; }
.matrix td, .matrix th + th { padding: 0.2em 0.4em; text-align: center; overflow-wrap: normal; }
.matrix a { display: inline-block; min-width: 1.3em; text-decoration: none; }
.matrix tbody tr:is(:hover, :focus-within) { background: var(--vscode-list-hoverBackground); }
.alarm { display: inline-block; align-self: start; width: 1.2em; line-height: 1.2em; border-radius: 3px; text-align: center; color: var(--vscode-editor-background); background: var(--vscode-errorForeground); outline: 1px solid transparent; }
:is(a, summary, button):focus-visible { outline: 2px solid var(--vscode-focusBorder); }
button:focus-visible { outline-offset: 2px; }
@media (max-width: 700px) {
  .matrix td, .matrix th + th { padding: 0.2em 0; }
  .matrix th + th span { writing-mode: vertical-rl; rotate: 180deg; }
}
@media (max-width: 420px) {
  :is(.names, .levels) thead, .log th:first-child { display: none; }
  :is(.names, .levels, .log) tr { display: flex; flex-wrap: wrap; }
  .log :is(th + th, td + td) { flex: 1 0 0; min-width: 0; padding-right: 0.3em; }
  .log tr > :nth-child(2) { flex-grow: 2; overflow-wrap: anywhere; }
  :is(.names, .levels, .log) td:first-child { width: 100%; border: 0; padding-bottom: 0; }
  :is(.names, .levels) td + td { flex: 1 0 auto; width: auto; }
  table.names td + td { flex-shrink: 1; }
  .levels td:last-child { text-align: right; padding-right: 0; }
}
@media (max-width: 320px) {
  .matrix tr { display: flex; flex-wrap: wrap; }
  .matrix tr > :first-child { width: 100%; border: 0; padding-bottom: 0; }
  .matrix td, .matrix thead th + th { min-width: 1.3em; align-content: end; }
}
.match { color: var(--vscode-charts-green); }
.no-match { color: var(--vscode-errorForeground); }
.change { display: flex; gap: 0.6em; margin: 0.2em 0; }
.change > :first-child { flex: none; font-family: var(--vscode-editor-font-family); font-weight: bold; }
.opens { color: var(--vscode-gitDecoration-addedResourceForeground); }
.closes { color: var(--vscode-gitDecoration-deletedResourceForeground); }
.danger { color: var(--vscode-errorForeground); }
.cause { margin: 0.5em 0 0.3em; }
button { font: inherit; cursor: pointer; padding: 0.3em 0.8em; border: 1px solid var(--vscode-contrastBorder, var(--vscode-button-border, transparent)); border-radius: 2px; color: var(--vscode-button-foreground); background: var(--vscode-button-background); }
.none { color: var(--vscode-descriptionForeground); }
.notes { color: var(--vscode-descriptionForeground); }
ul.notes { padding-left: 1.2em; }
summary { cursor: pointer; }
section { max-width: 60em; padding-bottom: 0.6em; line-height: 1.4; }
section :is(h1, p, .block, pre), section > details { margin: 0.5em 0; }
section header { display: flex; flex-wrap: wrap; align-items: baseline; column-gap: 1em; margin: 0.5em 0; }
section header.row > * { margin: 0; }
section > details > summary, .tree .description, .edit .description { color: var(--vscode-descriptionForeground); }
section a { text-decoration: none; }
section a:hover, .vscode-high-contrast section a { text-decoration: underline; }
.installations { width: auto; margin: 0.5em 0; }
.installations :is(th, td) { border: 0; padding: 0.1em 0.6em 0.1em 0; vertical-align: baseline; overflow-wrap: anywhere; }
.installations th { min-width: 6em; }
.installations summary { padding: 0 0.4em; color: var(--vscode-descriptionForeground); }
.installations a { display: inline-block; padding: 0 0.4em; border-radius: 2px; }
.installations [aria-current="true"] { font-weight: bold; color: var(--vscode-foreground); background: var(--vscode-list-inactiveSelectionBackground); }
.block { padding-left: 0.7em; border-left: 3px solid currentcolor; }
.for-match { border-color: var(--vscode-charts-green); }
.for-no-match, .for-danger { border-color: var(--vscode-errorForeground); }
.for-not-reached { border-color: var(--vscode-descriptionForeground); }
.for-depends { border-color: var(--vscode-editorWarning-foreground); }
h1 .depends, th.depends, .sign-near, .sign-depends, .side-effect { color: var(--vscode-editorWarning-foreground); }
.sign-match { color: var(--vscode-charts-green); }
.neutral :is(.match, .sign-match) { color: inherit; }
.sign-denies, .sign-danger { color: var(--vscode-errorForeground); }
.chain { list-style: none; margin: 0.5em 0; padding: 0; }
.chain li + li { padding-left: 1.2em; text-indent: -1.2em; }
.chain li + li::before { content: "→" / ""; display: inline-block; width: 1.2em; text-indent: 0; color: var(--vscode-descriptionForeground); }
.legend { display: flex; flex-wrap: wrap; gap: 0.2em 1.2em; }
.alarm b { color: inherit; }
.buttons { display: flex; flex-wrap: wrap; gap: 0.4em; }
main:not(.can-add-test) :is(.add-test, .buttons:has(> .add-test:only-child)) { display: none; }
button[aria-disabled="true"] { opacity: 0.5; cursor: default; }
button.secondary { color: var(--vscode-button-secondaryForeground); background: var(--vscode-button-secondaryBackground); border-color: var(--vscode-contrastBorder, var(--vscode-panel-border)); }
.tree { margin: 0; padding-left: 1em; list-style: none; }
.tree .row { padding-left: 2.1em; text-indent: -2.1em; }
.tree .leaf { text-indent: -1.04em; }
.tree .label { margin-right: 0.4em; }
.edit > details > summary .label { font-weight: bold; }
.edit pre { padding: 0.4em 0.6em; background: var(--vscode-textCodeBlock-background); font-family: var(--vscode-editor-font-family); }
.edit :is(ins, del) { display: flex; white-space: pre-wrap; text-decoration: none; }
.form { display: flex; flex-wrap: wrap; align-items: end; gap: 0.2em 0.5em; padding-top: 0.3em; }
.form button { padding: 0; border: 0; background: none; color: inherit; text-align: left; }
.form .field { max-width: 100%; outline: 0; }
.field .name { display: block; font-size: 0.85em; color: var(--vscode-descriptionForeground); }
.field .box { display: flex; align-items: center; gap: 0.5em; padding: 0.2em 0.5em; border: 1px solid var(--vscode-dropdown-border, var(--vscode-panel-border)); border-radius: 2px; color: var(--vscode-dropdown-foreground); background: var(--vscode-dropdown-background); }
.field .value { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.field .box::after { content: ""; flex: none; margin-left: auto; border: 0.3em solid transparent; border-top-color: currentcolor; border-bottom: 0; }
.field:focus .box { outline: 2px solid var(--vscode-focusBorder); outline-offset: -1px; }
.form .link { margin: 0.25em 0; color: var(--vscode-textLink-foreground); }
.form .link:hover, .vscode-high-contrast .link { text-decoration: underline; }
.indent { flex: none; white-space: pre; }
.spoken, .form:has(.field + .field) + section header p { position: absolute; clip-path: inset(50%); margin: 0; top: 0; }
`
