import { l10n, type QuickPickItem, QuickPickItemKind, ThemeIcon, Uri, window, workspace } from 'vscode'
import type { CurrentTarget, SelectedTarget, TargetOffer } from '../../../server/src/lsp/protocol.ts'
import { askForNamespaceOrRelease, chooseValuesFiles, saveTarget, type TargetPickerContext } from './release.ts'
import { formatCurrentTarget, lastUriSegment } from './texts.ts'

interface ActionItem extends QuickPickItem {
  run?(): PromiseLike<unknown>
}

/** Lets the user pick the target (chart, overlay, folder or live cluster) that queries are evaluated against. */
export async function showTargetPicker(pickerContext: TargetPickerContext): Promise<void> {
  const { server, textDocument } = pickerContext
  const items = Promise.all([
    server.ask<CurrentTarget | null>('whichrule/currentTarget', { textDocument }),
    server.ask<TargetOffer[]>('whichrule/targets', { textDocument, clusters: workspace.isTrusted }),
  ]).then(([currentTarget, offers = []]) => (currentTarget ? itemsOf(pickerContext, currentTarget, offers) : []))
  const pickedItem = await window.showQuickPick(items, {
    title: l10n.t('Select what answers are about'),
    matchOnDescription: true,
  })
  await pickedItem?.run?.()
}

const HEADINGS: Record<TargetOffer['source'], string> = {
  configuration: '.whichrule.yaml',
  'entry point': l10n.t('entry points of Flux and Argo CD'),
  installation: l10n.t('installations of scripts, workflows and helmfile'),
  kustomization: l10n.t('kustomizations'),
  chart: l10n.t('charts'),
  cluster: l10n.t('clusters'),
}

const section = (label: string, items: readonly ActionItem[]): ActionItem[] =>
  items.length > 0 ? [{ label, kind: QuickPickItemKind.Separator }, ...items] : []

const keyOf = ({ name, kustomize, helm, context }: SelectedTarget = {}) => name ?? kustomize ?? helm ?? context

/**
 * Lists the picker's items: "Automatic", the current target's settings, and then the available charts, overlays and
 * other targets by type.
 */
function itemsOf(
  pickerContext: TargetPickerContext,
  currentTarget: CurrentTarget,
  offers: readonly TargetOffer[],
): ActionItem[] {
  const toItem = ({ source, title, description, selection }: TargetOffer): ActionItem => {
    const isCurrent = currentTarget.isSelected && keyOf(selection) === keyOf(currentTarget.selection)
    return {
      label: title,
      description: [description ?? [], isCurrent ? l10n.t('now') : []].flat().join(' · '),
      async run() {
        // Picking the current chart again keeps its values files, release name and namespace.
        const newSelection = isCurrent && source === 'chart' ? (currentTarget.selection ?? selection) : selection
        await pickerContext.select(newSelection)
        if (source === 'chart') await chooseValuesFiles(pickerContext, newSelection, 'if found')
      },
    }
  }
  const automaticItem: ActionItem = {
    label: l10n.t('Automatic'),
    description: currentTarget.isSelected
      ? l10n.t('the target of the open file')
      : l10n.t('the target of the open file · now {0}', formatCurrentTarget(currentTarget)),
    iconPath: new ThemeIcon('layers'),
    run: () => pickerContext.select(null),
  }
  return [
    automaticItem,
    ...section(currentTarget.names.join(), settingsOf(pickerContext, currentTarget)),
    ...Object.entries(HEADINGS).flatMap(([source, heading]) =>
      section(heading, offers.filter(offer => offer.source === source).map(toItem)),
    ),
  ]
}

/** Lists the picker's actions for the current target, such as changing a chart's values or saving the target. */
function settingsOf(
  pickerContext: TargetPickerContext,
  { selection, configuration, objectsUri }: CurrentTarget,
): ActionItem[] {
  if (!selection) return []
  const item = (icon: string, label: string, description: string, run: ActionItem['run']): ActionItem => ({
    label,
    description,
    run,
    iconPath: new ThemeIcon(icon),
  })
  // The name is dropped, because a modified target no longer matches its entry in .whichrule.yaml.
  const { name, ...unnamedTarget } = selection
  const unsetLabel = l10n.t('as the question tells')
  const values = ['values.yaml', ...(unnamedTarget.values ?? []).map(lastUriSegment)].join(' + ')
  const chartItems = [
    item('files', l10n.t('Values Files...'), values, () => chooseValuesFiles(pickerContext, unnamedTarget, 'always')),
    item('tag', l10n.t('Release Name...'), unnamedTarget.release ?? unsetLabel, () =>
      askForNamespaceOrRelease(pickerContext, unnamedTarget, 'release'),
    ),
    item('symbol-namespace', l10n.t('Namespace...'), unnamedTarget.namespace ?? unsetLabel, () =>
      askForNamespaceOrRelease(pickerContext, unnamedTarget, 'namespace'),
    ),
  ]
  return [
    ...(unnamedTarget.helm === undefined ? [] : chartItems),
    ...(objectsUri === undefined
      ? []
      : [item('go-to-file', l10n.t('Open Its Objects'), '', () => window.showTextDocument(Uri.parse(objectsUri)))]),
    ...(name === undefined && configuration !== undefined
      ? [
          item('save', l10n.t('Save to .whichrule.yaml...'), '', () =>
            saveTarget(pickerContext, unnamedTarget, Uri.parse(configuration)),
          ),
        ]
      : []),
  ]
}
