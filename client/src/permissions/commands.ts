import { type CancellationToken, commands, type ExtensionContext, l10n, type QuickPickItem, window } from 'vscode'
import type { Permissions, Who } from '../../../server/src/api/permissions.ts'
import type { Limited, SubjectsResult } from '../../../server/src/lsp/protocol.ts'
import { resolveAskedUri } from '../base/asked-uri.ts'
import { DOWNLOAD } from '../download/texts.ts'
import { createPagePanel } from '../page/panel.ts'
import type { Server } from '../server/server.ts'
import { renderPermissionsPage } from './page.ts'
import { parseUserAndGroups } from './who.ts'

interface PermissionsQuestion {
  uri: string
  who: Who
}

const titleOf = ({ user, groups = [] }: Who): string =>
  l10n.t('Permissions of {0}', user.replace(/^system:serviceaccount:(.+):/, '$1/') || `group ${groups.join(', ')}`)

/** "Show User Permissions", for the roles and bindings around the active file or in its folder. */
export function registerPermissionCommands(context: ExtensionContext, server: Server): void {
  const panel = createPagePanel<PermissionsQuestion>({
    context,
    server,
    viewType: 'whichrule.permissions',
    commands: [DOWNLOAD.command],
    html: (question, nonce, token) => pageFor(server, question, nonce, token),
  })
  context.subscriptions.push(
    commands.registerCommand('whichrule.showPermissions', async (uriArgument?: unknown) => {
      const uri = await resolveAskedUri(uriArgument)
      if (uri === undefined) return
      await server.start()
      const who = await askForWho(server, uri)
      if (who) await panel.show(titleOf(who), { uri, who })
    }),
  )
}

async function pageFor(
  server: Server,
  { uri, who }: PermissionsQuestion,
  nonce: string,
  token: CancellationToken,
): Promise<string | undefined> {
  const params = { textDocument: { uri }, ...who }
  const response = await server.ask<Limited<Permissions> | null>('whichrule/permissions', params, token)
  return response ? renderPermissionsPage(titleOf(who), response, nonce, server.canDownload()) : undefined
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
