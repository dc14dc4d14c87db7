import { type CancellationToken, commands, type ExtensionContext, l10n, type QuickPickItem, Uri, window } from 'vscode'
import type { Permissions, Who } from '../../../server/src/api/permissions.ts'
import type { Limited, SubjectsResult } from '../../../server/src/lsp/protocol.ts'
import { findAskedUri } from '../asked-uri.ts'
import { DOWNLOAD } from '../download/texts.ts'
import { askForRequest } from '../explain/ask.ts'
import { addRequestToHistory } from '../explain/history.ts'
import { HOLDERS_TEXTS } from '../explain/kind-texts.ts'
import { createPagePanel } from '../page/panel.ts'
import type { Server } from '../server.ts'
import { completeAccess, type HoldersResponse, previewHolders, removeUser } from './holders.ts'
import { renderHoldersPage, renderPermissionsPage } from './page.ts'
import { parseUserAndGroups } from './who.ts'

type PermissionsQuestion = { uri: string } & ({ who: Who } | { request: string })

const titleOf = ({ user, groups = [] }: Who): string =>
  l10n.t('Permissions of {0}', user.replace(/^system:serviceaccount:(.+):/, '$1/') || `group ${groups.join(', ')}`)

/** "Show User Permissions" and "Show Who Has Access", for the roles and bindings around the active file or in its folder. */
export function registerPermissionCommands(context: ExtensionContext, server: Server): void {
  const panel = createPagePanel<PermissionsQuestion>({
    context,
    server,
    viewType: 'whichrule.permissions',
    commands: [DOWNLOAD.command],
    html: (question, nonce, token) => pageFor(server, question, nonce, token),
  })
  // "Explain Match" passes the file's URI first; the palette passes nothing.
  const resolveUriAndStartServer = async (uriArgument: unknown): Promise<string | undefined> => {
    const uri =
      uriArgument instanceof Uri || typeof uriArgument === 'string' ? uriArgument.toString() : await findAskedUri()
    if (uri !== undefined) await server.start()
    return uri
  }
  context.subscriptions.push(
    commands.registerCommand('whichrule.showPermissions', async (uriArgument?: unknown, user?: unknown) => {
      const uri = await resolveUriAndStartServer(uriArgument)
      if (uri === undefined) return
      const identity = typeof user === 'string' ? { user } : await askForWho(server, uri)
      if (identity) await panel.show(titleOf(identity), { uri, who: identity })
    }),
    commands.registerCommand(
      'whichrule.showHolders',
      async (uriArgument?: unknown, question?: unknown, document?: unknown) => {
        const uri = await resolveUriAndStartServer(uriArgument)
        if (uri === undefined) return
        const exampleParams = { textDocument: { uri }, kind: 'rbac', document }
        const request =
          typeof question === 'string' ? question : await askForAccessRequest(context, server, exampleParams)
        if (request !== undefined) await panel.show(l10n.t('Who has access'), { uri, request })
      },
    ),
  )
}

async function pageFor(
  server: Server,
  question: PermissionsQuestion,
  nonce: string,
  token: CancellationToken,
): Promise<string | undefined> {
  const textDocument = { uri: question.uri }
  if ('who' in question) {
    const response = await server.ask<Limited<Permissions> | null>(
      'whichrule/permissions',
      { textDocument, ...question.who },
      token,
    )
    return response ? renderPermissionsPage(titleOf(question.who), response, nonce, server.canDownload()) : undefined
  }
  const { request } = question
  const response = await server.ask<HoldersResponse>('whichrule/holders', { textDocument, request }, token)
  return response && 'holders' in response
    ? renderHoldersPage(l10n.t('Who can {0}', response.title), response, nonce, server.canDownload())
    : undefined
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

/** Asks for a request. The picker shows while typing who can send it. */
async function askForAccessRequest(
  context: ExtensionContext,
  server: Server,
  exampleParams: { textDocument: { uri: string } },
): Promise<string | undefined> {
  const { textDocument } = exampleParams
  const recentRequests = context.workspaceState.get<string[]>(HOLDERS_TEXTS.history, [])
  const examples = async () => (await server.ask<string[]>('whichrule/requestExamples', exampleParams)) ?? []
  const request = await askForRequest({
    texts: HOLDERS_TEXTS,
    start: '',
    recent: recentRequests,
    // A "who can" query has no user, so it is removed from the examples.
    examples: examples().then(lines => [...new Set([...lines.map(removeUser), 'get secrets'])]),
    complete: text => completeAccess(server, textDocument.uri, text),
    explain: text => previewHolders(server, textDocument.uri, text),
  })
  if (request !== undefined)
    await context.workspaceState.update(HOLDERS_TEXTS.history, addRequestToHistory(recentRequests, request))
  return request
}
