import { commands, type ExtensionContext, l10n, Uri, type WorkspaceFolder, workspace } from 'vscode'
import type { DiffResult } from '../../../server/src/lsp/protocol.ts'
import { isCompared, type LastCommit } from '../baseline/last-commit.ts'
import { openPanel } from '../page/panel.ts'
import type { Server } from '../server.ts'
import { diffPage } from './page.ts'

/** "Show What Changed" for the whole workspace. */
export function openDiff(context: ExtensionContext, server: Server, lastCommit: LastCommit): void {
  const title = l10n.t('What changed')
  const panel = openPanel<undefined>({
    context,
    server,
    viewType: 'whichrule.diff',
    async html(_, nonce, token) {
      const roots = await lastCommit.whenSent()
      const folders = workspace.workspaceFolders ?? []
      const problems = folders.flatMap(folder => problemOf(folder, roots) ?? [])
      const found =
        problems.length === folders.length
          ? { totals: l10n.t('Nothing to compare with'), blocks: [], notes: folders.length > 0 ? [] : [NO_FOLDER] }
          : await server.ask<DiffResult | null>('whichrule/diff', {}, token)
      if (!found) return undefined
      const hidden = workspace.getConfiguration('git').get('untrackedChanges') === 'hidden' ? [UNTRACKED_HIDDEN] : []
      const notes = [...(problems.length < folders.length ? [COMPARED] : []), ...problems, ...hidden, ...found.notes]
      return diffPage(title, { ...found, notes }, nonce, place => ({
        text: `${workspace.asRelativePath(Uri.parse(place.uri))}:${place.range.start.line + 1}`,
        place: { uri: place.isRemoved ? lastCommit.uriOf(place.uri) : place.uri, range: place.range },
      }))
    },
  })
  context.subscriptions.push(
    commands.registerCommand('whichrule.showDiff', async () => {
      await Promise.all([server.start(), lastCommit.refresh()])
      await panel.show(title, undefined)
    }),
  )
}

const COMPARED = 'Compared with the last commit.'

const NO_FOLDER = 'Open a folder that is in a Git repository.'

const UNTRACKED_HIDDEN = 'New files only count when they are staged, because git.untrackedChanges is "hidden".'

/** Why the files of a folder are not compared. */
function problemOf({ uri, name }: WorkspaceFolder, roots: readonly Uri[]): string | undefined {
  const isInside = (inner: Uri, outer: Uri) => `${inner}/`.startsWith(`${outer}/`)
  if (!isCompared(uri)) return l10n.t('{0} is not compared, because whichrule.baseline is "off".', name)
  if (roots.some(root => isInside(uri, root) || isInside(root, uri))) return undefined
  return l10n.t('{0} is not compared, because Source Control has no Git repository with a commit for it.', name)
}
