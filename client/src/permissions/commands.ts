import {
  commands,
  type ExtensionContext,
  FileType,
  l10n,
  ProgressLocation,
  type QuickPickItem,
  Uri,
  window,
  workspace,
} from 'vscode'
import type { Who } from '../../../server/src/api/permissions.ts'
import type {
  AllowResult,
  PermissionsParams,
  PermissionsResult,
  SubjectsResult,
} from '../../../server/src/lsp/protocol.ts'
import { applyEditsInWorkspace } from '../base/apply-files.ts'
import { resolveAskedUri } from '../base/asked-uri.ts'
import { showProgress } from '../base/notifications.ts'
import { DOWNLOAD } from '../download/texts.ts'
import type { EditOffer, FindEdits } from '../edits/offer.ts'
import { createEditOffer } from '../edits/offer.ts'
import type { EditPreview } from '../edits/preview.ts'
import { createPagePanel } from '../page/panel.ts'
import { askAboutFile } from '../page/questions.ts'
import type { Server } from '../server/server.ts'
import { chooseAuditPolicy } from './choose-audit-policy.ts'
import { renderPermissionsPage } from './page.ts'
import { USAGE_COMMANDS } from './usage.ts'
import { parseUserAndGroups } from './who.ts'

interface PermissionsQuestion {
  uri: string
  who: Who
  logs?: PermissionsParams['logs']
  auditPolicy?: PermissionsParams['auditPolicy']
}

type PageActions = Record<string, (question: PermissionsQuestion) => Promise<unknown>>

const toParams = ({ uri, who, logs, auditPolicy }: PermissionsQuestion): PermissionsParams => ({
  textDocument: { uri },
  ...who,
  logs,
  auditPolicy,
})

const titleOf = ({ user, groups = [] }: Who): string =>
  l10n.t('Permissions of {0}', user.replace(/^system:serviceaccount:(.+):/, '$1/') || `group ${groups.join(', ')}`)

/** "Show User Permissions", for the roles and bindings around the active file or in its folder. */
export function registerPermissionCommands(
  context: ExtensionContext,
  server: Server,
  preview: EditPreview,
  canReadLogs: boolean,
): void {
  const offer = createEditOffer(context, server, preview)
  const panel = createPagePanel<PermissionsQuestion, PermissionsResult>({
    context,
    server,
    viewType: 'whichrule.permissions',
    commands: [DOWNLOAD.command, ...Object.values(USAGE_COMMANDS)],
    ask: (question, token) => askAboutFile(server, 'whichrule/permissions', toParams(question), token),
    html: (permissions, { who }, nonce) =>
      renderPermissionsPage(titleOf(who), permissions, nonce, {
        canDownload: server.canDownload(),
        canReadLogs,
        offer: offer.current,
      }),
  })
  let current: PermissionsQuestion | undefined
  const show = (question: PermissionsQuestion) => {
    current = question
    offer.withdraw()
    return panel.show(titleOf(question.who), question)
  }
  const onPage = (command: string, run: (question: PermissionsQuestion) => Promise<unknown>) =>
    commands.registerCommand(command, () => current && run(current))
  const actions = { ...createLogActions(server, show), ...createPruneActions(server, offer, preview, () => current) }
  context.subscriptions.push(
    offer.onDidChange(panel.refresh),
    commands.registerCommand('whichrule.showPermissions', async (uriArgument?: unknown) => {
      const uri = await resolveAskedUri(uriArgument)
      if (uri === undefined) return
      await server.start()
      const who = await askForWho(server, uri)
      if (who) await show({ uri, who })
    }),
    ...Object.entries(actions).map(([command, run]) => onPage(command, run)),
  )
}

/** The buttons that select the logs and their audit policy. */
function createLogActions(server: Server, show: (question: PermissionsQuestion) => Promise<void>): PageActions {
  // The server keeps the result, so the page's own request is quick, and no keystroke cancels the reading.
  const readAndShow = async (question: PermissionsQuestion) => {
    const result = await showProgress(ProgressLocation.Notification, l10n.t('Reading audit logs'), async token => {
      const answer = await askAboutFile<PermissionsResult>(server, 'whichrule/permissions', toParams(question), token)
      return token.isCancellationRequested ? undefined : answer
    })
    if (result) await show(question)
    return result && 'result' in result ? result.result.usage : undefined
  }
  const selectPolicy = async (question: PermissionsQuestion) => {
    const choice = await chooseAuditPolicy()
    if (choice) await readAndShow({ ...question, ...choice })
  }
  const selectLogs = async (previous: PermissionsQuestion, canSelectFolders: boolean) => {
    const kinds = { canSelectFolders, canSelectFiles: !canSelectFolders }
    const files = await window.showOpenDialog({ ...kinds, canSelectMany: true, title: l10n.t('Select audit logs') })
    if (!files) return
    const logs = { files: files.map(file => ({ uri: file.toString() })), selectedAt: Date.now() }
    const question = { ...previous, logs }
    if ((await readAndShow(question))?.needsAuditPolicy) await selectPolicy(question)
  }
  return {
    [USAGE_COMMANDS.selectLogs]: question => selectLogs(question, false),
    [USAGE_COMMANDS.selectFolder]: question => selectLogs(question, true),
    [USAGE_COMMANDS.selectPolicy]: selectPolicy,
  }
}

/** The buttons that find and apply the edit that removes the unused permissions. */
function createPruneActions(
  server: Server,
  offer: EditOffer,
  preview: EditPreview,
  getShown: () => PermissionsQuestion | undefined,
): PageActions {
  return {
    async [USAGE_COMMANDS.prune](question) {
      const find: FindEdits = async token => {
        const answer = await askAboutFile<AllowResult>(server, 'whichrule/prune', toParams(question), token)
        return 'result' in answer ? answer.result : undefined
      }
      const result = await showProgress(ProgressLocation.Window, l10n.t('Looking for an edit'), find)
      if (result && question === getShown()) offer.set(result, find)
    },
    [USAGE_COMMANDS.openDiff]: async () => offer.current?.edits[0] && (await preview.open(offer.current.edits[0])),
    async [USAGE_COMMANDS.apply]({ logs }) {
      // A later event can show that a permission is needed.
      if (logs && (await mayHaveChanged(logs))) logs.selectedAt = Date.now()
      const edit = await showProgress(ProgressLocation.Window, l10n.t('Checking the edit'), token =>
        offer.take(0, token),
      )
      await preview.close()
      if (edit) await applyEditsInWorkspace(edit.files)
    },
    [USAGE_COMMANDS.cancel]: async () => offer.withdraw(),
  }
}

/** The time of a folder does not show changes of its files. */
async function mayHaveChanged({ files, selectedAt }: NonNullable<PermissionsParams['logs']>): Promise<boolean> {
  const stats = await Promise.allSettled(files.map(({ uri }) => workspace.fs.stat(Uri.parse(uri))))
  return stats.some(
    stat => stat.status === 'rejected' || stat.value.type !== FileType.File || stat.value.mtime >= selectedAt,
  )
}

/**
 * Prompts for a service account, user or group. It suggests the subjects of the current chart, overlay or folder, and
 * accepts any other name.
 */
async function askForWho(server: Server, uri: string): Promise<Who | undefined> {
  const picker = window.createQuickPick<QuickPickItem & { who: Who }>()
  let subjectItems: typeof picker.items = []
  const update = () => {
    const who = parseUserAndGroups(picker.value)
    // With the text as its label, it would be sorted before the names that contain the text.
    const typedItems = who ? [{ label: l10n.t('As typed'), description: picker.value, alwaysShow: true, who }] : []
    picker.items = [...subjectItems, ...typedItems]
  }
  picker.title = l10n.t('Select or enter a service account, user or group')
  picker.placeholder = l10n.t('NAMESPACE/ACCOUNT, USER, "USER groups A,B" or "group GROUP"')
  picker.busy = true
  picker.onDidChangeValue(update)
  server.ask<SubjectsResult>('whichrule/subjects', { textDocument: { uri } }).then(subjects => {
    subjectItems = (subjects ?? []).map(({ kind, name }) => ({
      label: name,
      description: kind,
      who: kind === 'Group' ? { user: '', groups: [name] } : { user: name },
    }))
    picker.busy = false
    update()
  })
  return new Promise<Who | undefined>(resolve => {
    picker.onDidAccept(() => resolve(picker.selectedItems[0]?.who ?? parseUserAndGroups(picker.value)))
    picker.onDidHide(() => resolve(undefined))
    picker.show()
  }).finally(() => picker.dispose())
}
