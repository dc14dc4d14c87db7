import { commands, EventEmitter, type ExtensionContext, l10n, ProgressLocation, type Uri, workspace } from 'vscode'
import type { CurrentTarget, SelectedTarget, SelectResult } from '../../../server/src/lsp/protocol.ts'
import { resolveAskedUri } from '../base/asked-uri.ts'
import { notify, showProgress } from '../base/notifications.ts'
import { loadFile } from '../page/questions.ts'
import type { Policies } from '../server/policies.ts'
import type { Server } from '../server/server.ts'
import { showTargetPicker } from './choose.ts'
import { chooseValuesFiles, type TargetPickerContext } from './release.ts'
import { showTargetStatus } from './status.ts'

/** The selected target, and the file in which it was selected. */
interface Selected {
  uri: string
  selection: SelectedTarget | null
}

const SELECTED = 'whichrule.target'

/** Registers the target picker, and persists its selection per workspace. Live clusters require a trusted workspace. */
export function registerTargetCommands(context: ExtensionContext, server: Server, policies: Policies): void {
  const contentEmitter = new EventEmitter<Uri>()

  async function select({ uri, selection }: Selected): Promise<void> {
    const params = { textDocument: { uri }, selection }
    const result = await (selection?.context === undefined
      ? server.ask<SelectResult>('whichrule/selectTarget', params)
      : readCluster(server, params, selection.context))
    if (!result || 'problem' in result) return
    await context.workspaceState.update(SELECTED, selection ? { uri, selection } : undefined)
    for (const { uri } of workspace.textDocuments) if (uri.scheme === 'whichrule') contentEmitter.fire(uri)
  }

  async function chooseTarget(): Promise<void> {
    const askedUri = await resolveAskedUri(undefined)
    if (askedUri === undefined) return
    await server.start()
    const previousSelection = context.workspaceState.get<Selected>(SELECTED)
    const uri = askedUri.startsWith('whichrule:') && previousSelection ? previousSelection.uri : askedUri
    await loadFile(uri)
    await showTargetPicker({ server, textDocument: { uri }, select: selection => select({ uri, selection }) })
  }

  /** Asks for the values files of a file's chart. If the file is in no chart, the user selects the chart first. */
  async function chooseValues(uri: string): Promise<void> {
    const textDocument = { uri }
    const picker: TargetPickerContext = { server, textDocument, select: selection => select({ uri, selection }) }
    const current = await server.ask<CurrentTarget | null>('whichrule/currentTarget', { textDocument })
    const { name, ...chart } = current?.selection ?? {}
    await (chart.helm === undefined ? showTargetPicker(picker) : chooseValuesFiles(picker, chart, 'always'))
  }

  showTargetStatus(context, server, policies)
  context.subscriptions.push(
    contentEmitter,
    commands.registerCommand('whichrule.chooseTarget', chooseTarget),
    commands.registerCommand('whichrule.chooseValues', chooseValues),
    commands.registerCommand('whichrule.selectTarget', select),
    server.onDidStart(() => {
      const storedSelection = context.workspaceState.get<Selected>(SELECTED)
      if (storedSelection) select(storedSelection)
    }),
    workspace.registerTextDocumentContentProvider('whichrule', {
      onDidChange: contentEmitter.event,
      provideTextDocumentContent: async uri =>
        (await server.ask<{ text: string }>('whichrule/renderedText', { textDocument: { uri: String(uri) } }))?.text,
    }),
  )
}

/** Selects a live cluster, which makes the server read its objects, and shows the progress and any failures. */
async function readCluster(server: Server, params: object, kubeContext: string): Promise<SelectResult | undefined> {
  if (!workspace.isTrusted) return undefined
  const title = l10n.t('Reading cluster {0}', kubeContext)
  const result = await showProgress(ProgressLocation.Notification, title, token =>
    server.ask<SelectResult>('whichrule/selectTarget', params, token),
  )
  if (result && 'problem' in result)
    notify('error', l10n.t('Cluster {0} cannot be read: {1}', kubeContext, result.problem))
  else if (result && result.unread.length > 0)
    notify(
      'warning',
      l10n.t(
        'Some objects could not be read, so questions that need them have no answer: {0}',
        result.unread.join('\n'),
      ),
    )
  return result
}
