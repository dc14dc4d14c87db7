import { commands, type ExtensionContext, Location, l10n, Position, Range, Uri } from 'vscode'
import type { Position as PlainPosition, Range as PlainRange } from '../../server/src/api/text.ts'
import { notify } from './notifications.ts'
import type { Server } from './server.ts'

/** The lens of a role leads to its binding, or lists them if there are several. */
export function registerShowBindingsCommand(context: ExtensionContext, server: Server): void {
  async function showBindings(uri: string, position: PlainPosition): Promise<void> {
    const params = { textDocument: { uri }, position, context: { includeDeclaration: false } }
    const references = await server.ask<{ uri: string; range: PlainRange }[]>('textDocument/references', params)
    if (!references?.length) return void notify('information', l10n.t('No binding in these files names this role.'))
    const locations = references.map(
      ({ uri, range: { start, end } }) =>
        new Location(server.uriOf(uri), new Range(toPosition(start), toPosition(end))),
    )
    await commands.executeCommand(
      'editor.action.goToLocations',
      Uri.parse(uri),
      toPosition(position),
      locations,
      'peek',
    )
  }
  context.subscriptions.push(commands.registerCommand('whichrule.showBindings', showBindings))
}

const toPosition = ({ line, character }: PlainPosition): Position => new Position(line, character)
