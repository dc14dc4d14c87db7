import { escapeXml } from '../../../server/src/base/escape-xml.ts'
import type { FormField } from '../../../server/src/lsp/protocol.ts'
import type { PageCommand } from '../page/buttons.ts'

export const FORM_COMMANDS = { changeField: 'whichrule.changeField', editText: 'whichrule.explainAgain' } as const

export const PASTE_TITLE = 'Paste an error or command...'

/** Renders a request as a row of fields. Without fields, its text is the only one. */
export function formHtml(request: string, fields: readonly FormField[] | undefined): string {
  const fieldsHtml = fields?.map(field =>
    fieldHtml(field, { command: FORM_COMMANDS.changeField, parameters: [field.id] }),
  ) ?? [fieldHtml({ label: 'Request', value: request, isDefault: false }, { command: FORM_COMMANDS.editText })]
  const paste = `<button type="button" class="link" ${actionHtml({ command: FORM_COMMANDS.editText, parameters: [''] })}>${PASTE_TITLE}</button>`
  return `<div class="form" role="group" aria-label="Request">${fieldsHtml.join('')}${paste}</div>`
}

function fieldHtml(field: Pick<FormField, 'label' | 'value' | 'isDefault'>, action: PageCommand): string {
  const label = escapeXml(field.label)
  const value = escapeXml(field.value)
  return [
    `<button type="button" class="field" aria-haspopup="listbox" aria-label="${label}: ${value}" title="${value}" ${actionHtml(action)}>`,
    `<span class="name">${label}</span>`,
    `<span class="box"><span class="value${field.isDefault ? ' none' : ''}">${value}</span></span>`,
    '</button>',
  ].join('')
}

const actionHtml = (action: PageCommand): string => `data-action="${escapeXml(JSON.stringify(action))}"`
