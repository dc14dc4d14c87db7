import {
  type CancellationToken,
  commands,
  EventEmitter,
  type ExtensionContext,
  l10n,
  ProgressLocation,
  StatusBarAlignment,
  ThemeColor,
  Uri,
  window,
  workspace,
} from 'vscode'
import type { DeploymentChoice, RenderedResult } from '../../../server/src/lsp/protocol.ts'
import type { Policies } from '../policies.ts'
import { serially } from '../serially.ts'
import type { Server } from '../server.ts'
import { withoutLinks } from '../without-links.ts'
import { chooseDeployment } from './choose.ts'

/** What answers are about instead of the files. */
interface SelectedDeployment extends RenderedResult {
  choice: DeploymentChoice
  /** Why it could not be rendered again: answers are about the text before. */
  problem?: string
}

/**
 * Lets the user choose what answers are about, and shows it in the status bar. kubectl and Helm only run after a choice, in
 * a workspace that the user trusts.
 */
export function createDeployments(context: ExtensionContext, server: Server, policies: Policies): void {
  const item = window.createStatusBarItem('whichrule.deployment', StatusBarAlignment.Right, 100)
  const rendered = new EventEmitter<Uri>()
  let deployed: SelectedDeployment | undefined

  const showStatus = () => {
    const { choice, problem } = deployed ?? {}
    const title = choice?.title ?? l10n.t('files')
    item.text = `$(${problem === undefined ? 'layers' : 'warning'}) ${title}`
    item.tooltip = problem ?? l10n.t('Answers are about: {0}', title)
    item.backgroundColor = problem === undefined ? undefined : new ThemeColor('statusBarItem.warningBackground')
    // Audit policies are not deployed in this way.
    const isUseful = choice || policies.active?.info.objects.some(({ kind }) => kind !== 'audit-policy')
    if (workspace.isTrusted && isUseful) item.show()
    else item.hide()
  }
  const show = (next: SelectedDeployment | undefined) => {
    deployed = next
    showStatus()
    if (next) rendered.fire(Uri.parse(next.uri))
    server.answersChanged()
  }

  const render = (choice: DeploymentChoice, token?: CancellationToken) =>
    server.ask<RenderedResult | { problem: string } | null>('whichrule/deploy', { choice }, token)
  const change = async () => {
    if (!workspace.isTrusted) return
    await server.start()
    const choices = server.ask<DeploymentChoice[]>('whichrule/deployments', {}).then(found => found ?? [])
    const choice = await chooseDeployment(choices, deployed?.choice)
    if (choice === undefined) return
    if (choice === 'rendered') {
      if (deployed) await window.showTextDocument(Uri.parse(deployed.uri))
      return
    }
    if (choice === null) {
      await server.ask('whichrule/deploy', { choice })
      return show(undefined)
    }
    const progress = {
      location: ProgressLocation.Notification,
      cancellable: true,
      title: l10n.t('Reading {0}', withoutLinks(choice.title)),
    }
    const result = await window.withProgress(progress, (_, token) => render(choice, token))
    if (!result) return
    if ('problem' in result) {
      window.showErrorMessage(withoutLinks(l10n.t('{0} cannot be read: {1}', choice.title, result.problem)))
      return
    }
    if (result.unread.length > 0)
      window.showWarningMessage(
        l10n.t(
          'Some objects could not be read, so questions that need them have no answer: {0}',
          withoutLinks(result.unread.join('\n')),
        ),
      )
    show({ ...result, choice })
  }
  const refresh = serially(async () => {
    if (!deployed) return
    const before = deployed
    item.text = `$(sync~spin) ${before.choice.title}`
    const result = await render(before.choice)
    if (deployed !== before || !result) return
    show('problem' in result ? { ...before, problem: result.problem } : { ...result, choice: before.choice })
  })

  item.name = l10n.t('Whichrule: What Answers Are About')
  item.command = 'whichrule.chooseDeployment'
  const allow = () => commands.executeCommand('setContext', 'whichrule.canRender', workspace.isTrusted)
  allow()
  context.subscriptions.push(
    item,
    rendered,
    commands.registerCommand('whichrule.chooseDeployment', change),
    policies.onDidChange(showStatus),
    workspace.onDidGrantWorkspaceTrust(() => {
      allow()
      showStatus()
    }),
    // A new server has not rendered anything yet.
    server.onDidStart(refresh),
    workspace.onDidSaveTextDocument(({ uri }) => {
      if (deployed?.sources.some(source => isInPlace(uri, Uri.parse(source)))) refresh()
    }),
    workspace.registerTextDocumentContentProvider('whichrule', {
      onDidChange: rendered.event,
      provideTextDocumentContent: async () => (await server.ask<{ text: string }>('whichrule/renderedText', {}))?.text,
    }),
  )
}

const isInPlace = ({ path }: Uri, place: Uri): boolean => path === place.path || path.startsWith(`${place.path}/`)
