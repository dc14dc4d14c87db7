import { commands, type ExtensionContext, l10n, ProgressLocation, type QuickPickItem, window } from 'vscode'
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
import type { EditPreview } from '../edits/preview.ts'
import { createPagePanel } from '../page/panel.ts'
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
  /** The edit that removes the unused permissions. */
  offer?: AllowResult | undefined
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
  const panel = createPagePanel<PermissionsQuestion>({
    context,
    server,
    viewType: 'whichrule.permissions',
    commands: [DOWNLOAD.command, ...Object.values(USAGE_COMMANDS)],
    async html(question, nonce, token) {
      const response = await server.ask<PermissionsResult | null>('whichrule/permissions', toParams(question), token)
      const options = { canDownload: server.canDownload(), canReadLogs, offer: question.offer }
      return response ? renderPermissionsPage(titleOf(question.who), response, nonce, options) : undefined
    },
  })
  let current: PermissionsQuestion | undefined
  const show = (question: PermissionsQuestion) => {
    current = question
    return panel.show(titleOf(question.who), question)
  }
  const onPage = (command: string, run: (question: PermissionsQuestion) => Promise<unknown>) =>
    commands.registerCommand(command, () => current && run(current))
  context.subscriptions.push(
    commands.registerCommand('whichrule.showPermissions', async (uriArgument?: unknown) => {
      const uri = await resolveAskedUri(uriArgument)
      if (uri === undefined) return
      await server.start()
      const who = await askForWho(server, uri)
      if (who) await show({ uri, who })
    }),
    ...Object.entries(createUsageActions(server, preview, show)).map(([command, run]) => onPage(command, run)),
  )
}

/** The buttons that select the logs and their audit policy. */
function createLogActions(server: Server, show: (question: PermissionsQuestion) => Promise<void>): PageActions {
  // The server keeps the result, so the page's own request is quick, and no keystroke cancels the reading.
  const readAndShow = async (question: PermissionsQuestion) => {
    const result = await showProgress(ProgressLocation.Notification, l10n.t('Reading audit logs'), async token => {
      const answer = await server.ask<PermissionsResult | null>('whichrule/permissions', toParams(question), token)
      return token.isCancellationRequested ? undefined : answer
    })
    if (result) await show(question)
    return result?.usage
  }
  const selectPolicy = async (question: PermissionsQuestion) => {
    const choice = await chooseAuditPolicy()
    if (choice) await readAndShow({ ...question, ...choice, offer: undefined })
  }
  const selectLogs = async (previous: PermissionsQuestion, canSelectFolders: boolean) => {
    const kinds = { canSelectFolders, canSelectFiles: !canSelectFolders }
    const files = await window.showOpenDialog({ ...kinds, canSelectMany: true, title: l10n.t('Select audit logs') })
    if (!files) return
    const logs = { files: files.map(file => ({ uri: file.toString() })), selectedAt: Date.now() }
    const question = { ...previous, logs, offer: undefined }
    if ((await readAndShow(question))?.needsAuditPolicy) await selectPolicy(question)
  }
  return {
    [USAGE_COMMANDS.selectLogs]: question => selectLogs(question, false),
    [USAGE_COMMANDS.selectFolder]: question => selectLogs(question, true),
    [USAGE_COMMANDS.selectPolicy]: selectPolicy,
  }
}

/** The buttons of the page's part about audit logs, by their commands. */
function createUsageActions(
  server: Server,
  preview: EditPreview,
  show: (question: PermissionsQuestion) => Promise<void>,
): PageActions {
  const dropOffer = async (question: PermissionsQuestion) => {
    await preview.close()
    await show({ ...question, offer: undefined })
  }
  return {
    ...createLogActions(server, show),
    async [USAGE_COMMANDS.prune](question) {
      const offer = await showProgress(ProgressLocation.Window, l10n.t('Looking for an edit'), token =>
        server.ask<AllowResult | null>('whichrule/prune', toParams(question), token),
      )
      if (offer) await show({ ...question, offer })
    },
    [USAGE_COMMANDS.openDiff]: async ({ offer }) => offer?.edits[0] && (await preview.open(offer.edits[0])),
    async [USAGE_COMMANDS.apply](question) {
      await dropOffer(question)
      await applyEditsInWorkspace(question.offer?.edits[0]?.files ?? [])
    },
    [USAGE_COMMANDS.cancel]: dropOffer,
  }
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
