import { l10n, type QuickPickItem, QuickPickItemKind, ThemeIcon, Uri, window, workspace } from 'vscode'
import type { CurrentTarget, SelectedTarget, TargetOffer } from '../../../server/src/lsp/protocol.ts'
import { askForNamespaceOrRelease, chooseValuesFiles, saveTarget, type TargetPickerContext } from './release.ts'
import { formatCurrentTarget, lastUriSegment } from './texts.ts'

interface ActionItem extends QuickPickItem {
  run?(): PromiseLike<unknown>
}

/** Shows the target picker: "Automatic", the current target's settings, and then all targets. */
export async function showTargetPicker(choosing: TargetPickerContext): Promise<void> {
  const { server, textDocument } = choosing
  const items = Promise.all([
    server.ask<CurrentTarget | null>('whichrule/currentTarget', { textDocument }),
    server.ask<TargetOffer[]>('whichrule/targets', { textDocument, clusters: workspace.isTrusted }),
  ]).then(([current, offers = []]) => (current ? itemsOf(choosing, current, offers) : []))
  const picked = await window.showQuickPick(items, {
    title: l10n.t('Select what answers are about'),
    matchOnDescription: true,
  })
  await picked?.run?.()
}

const HEADINGS: Record<TargetOffer['source'], string> = {
  configuration: '.whichrule.yaml',
  'entry point': l10n.t('entry points of Flux and Argo CD'),
  kustomization: l10n.t('kustomizations'),
  chart: l10n.t('charts'),
  cluster: l10n.t('clusters'),
}

const section = (label: string, items: readonly ActionItem[]): ActionItem[] =>
  items.length > 0 ? [{ label, kind: QuickPickItemKind.Separator }, ...items] : []

const keyOf = ({ name, kustomize, helm, context }: SelectedTarget = {}) => name ?? kustomize ?? helm ?? context

function itemsOf(choosing: TargetPickerContext, current: CurrentTarget, offers: readonly TargetOffer[]): ActionItem[] {
  const toItem = ({ source, title, description, selection }: TargetOffer): ActionItem => {
    const isNow = current.isSelected && keyOf(selection) === keyOf(current.selection)
    return {
      label: title,
      description: [description ?? [], isNow ? l10n.t('now') : []].flat().join(' · '),
      async run() {
        const chosen = isNow && source === 'chart' ? (current.selection ?? selection) : selection
        await choosing.select(chosen)
        if (source === 'chart') await chooseValuesFiles(choosing, chosen, 'if found')
      },
    }
  }
  const automatic: ActionItem = {
    label: l10n.t('Automatic'),
    description: current.isSelected
      ? l10n.t('the target of the open file')
      : l10n.t('the target of the open file · now {0}', formatCurrentTarget(current)),
    iconPath: new ThemeIcon('layers'),
    run: () => choosing.select(null),
  }
  return [
    automatic,
    ...section(current.names.join(), settingsOf(choosing, current)),
    ...Object.entries(HEADINGS).flatMap(([source, heading]) =>
      section(heading, offers.filter(offer => offer.source === source).map(toItem)),
    ),
  ]
}

/** Lists the picker's actions for the current target, such as changing a chart's values or saving the target. */
function settingsOf(
  choosing: TargetPickerContext,
  { selection, configuration, objectsUri }: CurrentTarget,
): ActionItem[] {
  if (!selection) return []
  const item = (icon: string, label: string, description: string, run: ActionItem['run']): ActionItem => ({
    ...{ label, description, run },
    iconPath: new ThemeIcon(icon),
  })
  // The name is dropped, because a modified target no longer matches its entry in .whichrule.yaml.
  const { name, ...unnamedTarget } = selection
  const open = l10n.t('as the question tells')
  const values = ['values.yaml', ...(unnamedTarget.values ?? []).map(lastUriSegment)].join(' + ')
  const ofChart = [
    item('files', l10n.t('Values Files...'), values, () => chooseValuesFiles(choosing, unnamedTarget, 'always')),
    item('tag', l10n.t('Release Name...'), unnamedTarget.release ?? open, () =>
      askForNamespaceOrRelease(choosing, unnamedTarget, 'release'),
    ),
    item('symbol-namespace', l10n.t('Namespace...'), unnamedTarget.namespace ?? open, () =>
      askForNamespaceOrRelease(choosing, unnamedTarget, 'namespace'),
    ),
  ]
  return [
    ...(unnamedTarget.helm === undefined ? [] : ofChart),
    ...(objectsUri === undefined
      ? []
      : [item('go-to-file', l10n.t('Open Its Objects'), '', () => window.showTextDocument(Uri.parse(objectsUri)))]),
    ...(name === undefined
      ? [
          item('save', l10n.t('Save to .whichrule.yaml...'), '', () =>
            saveTarget(choosing, unnamedTarget, Uri.parse(configuration)),
          ),
        ]
      : []),
  ]
}
