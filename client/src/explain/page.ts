/**
 * Renders an answer as HTML. The verdict, its causes and the edits that would change it are visible. Other details are
 * collapsed.
 */

import { RESULT_OF_WORD, SIGNS, toMark } from '../../../server/src/api/answer-notes.ts'
import { TARGETS_IN_LINE, titleOfTarget } from '../../../server/src/api/target-names.ts'
import { formatCommandUri } from '../../../server/src/base/command-uri.ts'
import { escapeXml } from '../../../server/src/base/escape-xml.ts'
import { capitalize } from '../../../server/src/base/wording.ts'
import { DOWNLOAD } from '../download/texts.ts'
import { adviceHtml } from '../edits/page.ts'
import { buttonHtml, foldHtml, notesHtml, sentencePartHtml } from '../page/html.ts'
import { renderHolders } from '../permissions/page.ts'
import { renderAdminChain } from '../permissions/paths.ts'
import { buildAnswerContent, type Cause, type FollowUp, type TreeRow, type Verdict } from './content.ts'
import { canAllow, canLog, type Explained } from './explained.ts'
import { FORM_COMMANDS, formHtml, PASTE_TITLE } from './form.ts'

export const ANSWER_COMMANDS = {
  ...FORM_COMMANDS,
  explain: 'whichrule.explain',
  explainText: 'whichrule.explainText',
  allow: 'whichrule.allow',
  log: 'whichrule.logAtLevel',
  addAsTest: 'whichrule.addAsTest',
  followUp: 'whichrule.followUp',
  chooseRequest: 'whichrule.chooseRequest',
  chooseInstallation: 'whichrule.chooseInstallation',
  chooseValues: 'whichrule.chooseValues',
  download: DOWNLOAD.command,
} as const

export const WELCOME_HTML = `<p>See which rule matches a request, and why the others do not.</p>
<p class="buttons">${buttonHtml('Explain Match', { command: ANSWER_COMMANDS.explain })}
${buttonHtml(PASTE_TITLE, { command: ANSWER_COMMANDS.explainText }, 'secondary')}</p>`

export const waitingHtml = (activity = 'Explaining the request'): string => paragraphHtml(`${activity}...`)

/**
 * Renders the form and the answer. `editsHtml` replaces the buttons that request edits. `advice` lists the manual
 * steps after an applied edit.
 */
export function answerHtml(
  explained: Explained,
  canDownload: boolean,
  editsHtml?: string,
  advice: readonly string[] = [],
): string {
  const { request, result } = explained
  const { fields, holders } = 'problem' in result ? {} : result
  const form = formHtml(request, fields)
  if (holders) return form + renderHolders(holders, canDownload)
  const content = buildAnswerContent(explained, canDownload)
  if ('problem' in content) return form + paragraphHtml(content.problem)
  const buttons = [
    ...(editsHtml ? [] : editButtons(explained)),
    ...content.followUps.map(followUpButton),
    ...(content.verdicts.some(({ hasDownloadButton }) => hasDownloadButton) ? [DOWNLOAD_BUTTON] : []),
    ...(content.verdicts.some(({ hasValuesButton }) => hasValuesButton) ? [valuesButton(explained)] : []),
    TEST_BUTTON,
  ]
  const actions = `${editsHtml ?? adviceHtml(advice)}<p class="buttons">${buttons.join('')}</p>`
  const verdicts = content.verdicts.map((verdict, index) => verdictHtml(verdict, index, index === 0 ? actions : ''))
  return form + verdicts.join('')
}

const DOWNLOAD_BUTTON = buttonHtml(DOWNLOAD.title, { command: DOWNLOAD.command }, 'secondary')

const valuesButton = ({ uri }: Explained): string =>
  buttonHtml('Select Values...', { command: ANSWER_COMMANDS.chooseValues, parameters: [uri] }, 'secondary')

/** It is hidden until the server has tried the expectation, and comes last so that no other button moves then. */
const TEST_BUTTON = `<span class="add-test">${buttonHtml('Add as Test', { command: ANSWER_COMMANDS.addAsTest }, 'secondary')}</span>`

const editButtons = (explained: Explained): string[] => [
  ...(canAllow(explained) ? [buttonHtml('Allow This', { command: ANSWER_COMMANDS.allow })] : []),
  ...(canLog(explained) ? [buttonHtml('Log at Level...', { command: ANSWER_COMMANDS.log }, 'secondary')] : []),
]

const followUpButton = (followUp: FollowUp): string =>
  buttonHtml(followUp.title, { command: ANSWER_COMMANDS.followUp, parameters: [followUp] }, 'secondary')

function verdictHtml(verdict: Verdict, index: number, actionsHtml: string): string {
  const { result, headline, qualifier, about, causes, reasonNotes, rows, lacksOpenObject } = verdict
  return [
    lacksOpenObject ? '<section class="neutral">' : '<section>',
    `<header class="row"><h1><span class="${result}" aria-hidden="true">${SIGNS[result]}</span> `,
    `<span class="label"><span class="${result}">${escapeXml(headline)}</span>${qualifier && ` ${escapeXml(qualifier)}`}</span></h1>`,
    `<p class="description">${escapeXml(about)}</p></header>`,
    installationsHtml(verdict),
    ...causes.map(cause => causeHtml(cause, result)),
    verdict.chain ? renderAdminChain(verdict.chain) : '',
    ...reasonNotes.map(paragraphHtml),
    actionsHtml,
    rows.length > 0 ? foldHtml(`rules ${index}`, labelHtml('All rules'), rowsHtml(rows, `${index}`)) : '',
    provenanceHtml(verdict, index),
    '</section>',
  ].join('')
}

/** Renders the table of installations that disagree. Each name is a link that shows its reasons. */
function installationsHtml({ table, shown, adminSubject }: Verdict): string {
  if (!table) return ''
  const rows = table.map(({ verdict, word, targets }) => {
    const result = toMark(RESULT_OF_WORD[word], { adminSubject })
    const sign = `<span aria-hidden="true">${SIGNS[result]}</span>`
    const links = installationLinksHtml(targets, shown?.name, `installations ${verdict}`)
    return `<tr><th scope="row" class="${result}">${sign} ${escapeXml(capitalize(verdict))}</th><td>${links}</td></tr>`
  })
  return `<table class="installations" aria-label="Verdicts by installation">${rows.join('')}</table>`
}

/** Renders the first names of a table row, and folds the others. The fold is open if it has the shown installation. */
function installationLinksHtml(names: readonly string[], shownName: string | undefined, foldId: string): string {
  const links = names.map(name => installationLinkHtml(name, name === shownName))
  const foldedLinks = links.splice(TARGETS_IN_LINE)
  if (foldedLinks.length === 0) return links.join(' ')
  const isOpen = names.slice(links.length).some(name => name === shownName)
  return links.join(' ') + foldHtml(foldId, `${foldedLinks.length} more`, foldedLinks.join('<br>'), isOpen)
}

function installationLinkHtml(name: string, isShown: boolean): string {
  const address = escapeXml(formatCommandUri(ANSWER_COMMANDS.chooseInstallation, name))
  return `<a href="${address}" title="Show the reasons" aria-current="${isShown}">${escapeXml(titleOfTarget(name))}</a>`
}

function causeHtml({ sentence, place }: Cause, result: Verdict['result']): string {
  const link = place ? `<div class="description">${sentencePartHtml({ text: place.name, place })}</div>` : ''
  return `<div class="row block for-${result}">${labelHtml(sentence)}${link}</div>`
}

/** Renders the line with the targets and assumptions, which unfolds to the details. */
function provenanceHtml({ provenance, details }: Verdict, index: number): string {
  if (details.length > 0)
    return foldHtml(`notes ${index}`, labelHtml(provenance ?? 'Details'), notesHtml(details.map(escapeXml)))
  return provenance === undefined ? '' : `<p class="row notes">${labelHtml(provenance)}</p>`
}

const paragraphHtml = (text: string): string => `<p class="row">${labelHtml(text)}</p>`

const labelHtml = (text: string): string => `<span class="label">${escapeXml(text)}</span>`

const ROW_SIGNS: Readonly<Record<TreeRow['sign'], { sign: string; spoken: string }>> = {
  match: { sign: SIGNS.match, spoken: 'matches' },
  danger: { sign: SIGNS.danger, spoken: 'leads to cluster-admin' },
  'no-match': { sign: SIGNS['no-match'], spoken: 'does not match' },
  denies: { sign: SIGNS['no-match'], spoken: 'denies' },
  near: { sign: SIGNS['no-match'], spoken: 'almost matches' },
  'not-reached': { sign: SIGNS['not-reached'], spoken: 'not reached' },
  depends: { sign: SIGNS.depends, spoken: 'depends' },
}

/**
 * Renders the rule tree. Row IDs consist of labels and results, so a row keeps its expanded state until its result
 * changes.
 */
function rowsHtml(rows: readonly TreeRow[], parentId: string): string {
  const items = rows.map((row, index) => {
    const earlierRowsWithLabel = rows.slice(0, index).filter(({ label }) => label === row.label)
    const id = `${parentId}/${row.sign}:${row.label}#${earlierRowsWithLabel.length}`
    if (row.children.length === 0) return `<li><div class="row leaf">${rowHtml(row)}</div></li>`
    return `<li>${foldHtml(id, rowHtml(row), rowsHtml(row.children, id), row.open)}</li>`
  })
  return `<ul class="tree">${items.join('')}</ul>`
}

function rowHtml(row: TreeRow): string {
  const { sign, spoken } = ROW_SIGNS[row.sign]
  return [
    `<span class="sign-${row.sign}" role="img" aria-label="${spoken}">${sign}</span>`,
    `<span class="label">${rowLinkHtml(row)}</span>`,
    `<span class="description">${escapeXml(row.description)}</span>`,
  ].join(' ')
}

function rowLinkHtml({ label, place, answer }: TreeRow): string {
  if (answer === undefined) return sentencePartHtml({ text: label, ...(place && { place }) })
  return `<a href="${escapeXml(formatCommandUri(ANSWER_COMMANDS.chooseRequest, answer))}">${escapeXml(label)}</a>`
}
