/** The target picker's follow-up prompts: a release's values files, name and namespace, and saving a target. */
import { l10n, type QuickPickItem, Uri, window, workspace } from 'vscode'
import { isDns1123Label, isDns1123Subdomain } from '../../../server/src/kubernetes/names.ts'
import type { SelectedTarget } from '../../../server/src/lsp/protocol.ts'
import { rewriteConfiguration } from '../base/apply-files.ts'
import { askForText, notify } from '../base/notifications.ts'
import type { Server } from '../server/server.ts'
import { lastUriSegment, suggestTargetName } from './texts.ts'

export interface TargetPickerContext {
  server: Server
  textDocument: { uri: string }
  /** null: the open file selects the target. */
  select(selection: SelectedTarget | null): Promise<void>
}

/**
 * Lets the user pick a chart's values files. Previously selected files keep their order, and new files take precedence.
 */
export async function chooseValuesFiles(
  { server, textDocument, select }: TargetPickerContext,
  selection: SelectedTarget,
  when: 'always' | 'if found',
): Promise<void> {
  const { helm: chartUri = '', values: previousFiles = [] } = selection
  const valuesFiles = (await server.ask<string[]>('whichrule/valuesFiles', { textDocument, helm: chartUri })) ?? []
  if (valuesFiles.length === 0 && when === 'if found') return
  const items: (QuickPickItem & { uri?: string })[] = [...new Set([...previousFiles, ...valuesFiles])].map(uri => ({
    uri,
    label: lastUriSegment(uri),
    description: workspace.asRelativePath(Uri.parse(uri)),
    picked: previousFiles.includes(uri),
  }))
  const pickedItems = await window.showQuickPick([...items, { label: l10n.t('Another file...'), alwaysShow: true }], {
    title: l10n.t('Select the files that override values.yaml'),
    placeHolder: l10n.t('Later files override earlier ones'),
    canPickMany: true,
    matchOnDescription: true,
  })
  if (!pickedItems) return
  const browsedFiles = pickedItems.some(({ uri }) => uri === undefined)
    ? await window.showOpenDialog({
        title: l10n.t('Select a values file'),
        defaultUri: Uri.parse(chartUri),
        canSelectMany: true,
      })
    : undefined
  const values = items.flatMap(item => (pickedItems.includes(item) && item.uri) || [])
  await select({ ...selection, values: [...new Set([...values, ...(browsedFiles ?? []).map(String)])] })
}

const NAMES = {
  release: {
    title: l10n.t('Enter the name of the release'),
    problem: l10n.t('Enter a name with up to 53 lowercase letters, digits, "-" and ".".'),
    isValid: (text: string) => text.length <= 53 && isDns1123Subdomain(text),
  },
  namespace: {
    title: l10n.t('Enter the namespace of the release'),
    problem: l10n.t('Enter the name of a namespace, such as shop.'),
    isValid: isDns1123Label,
  },
}

export async function askForNamespaceOrRelease(
  { select }: TargetPickerContext,
  selection: SelectedTarget,
  key: keyof typeof NAMES,
) {
  const { title, problem, isValid } = NAMES[key]
  const text = await askForText({
    title,
    value: selection[key],
    prompt: l10n.t('If it is empty, each question can tell it.'),
    validateInput: text => (text === '' || isValid(text) ? undefined : problem),
  })
  if (text !== undefined) await select({ ...selection, [key]: text || undefined })
}

/** Asks for a name, saves the selected chart or overlay under it in .whichrule.yaml, and selects the saved entry. */
export async function saveTarget(
  { server, textDocument, select }: TargetPickerContext,
  unnamedSelection: SelectedTarget,
  configUri: Uri,
) {
  const name = await askForText({
    title: l10n.t('Enter a name for the target'),
    value: suggestTargetName(unnamedSelection),
    prompt: l10n.t('Answers are then about the targets in .whichrule.yaml.'),
    validateInput: text => (text.trim() === '' ? l10n.t('Enter a name, such as production.') : undefined),
  })
  if (name === undefined) return
  const selection = { ...unnamedSelection, name: name.trim() }
  const saved = await rewriteConfiguration(configUri, 'always', text =>
    server.ask<{ text: string } | null>('whichrule/saveTarget', { textDocument, selection, text }),
  )
  await window.showTextDocument(configUri)
  if (saved) await select(selection)
  else notify('error', l10n.t('The target is not saved. Fix the errors in this file first.'))
}
