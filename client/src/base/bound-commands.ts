import { type Command, commands, type ExtensionContext } from 'vscode'

/** Returns a command without arguments that does the same as the given command. */
export type BindCommand = (command: Command) => Command

/**
 * Creates a function that registers a command with its arguments bound. VS Code caches the arguments of a code lens or
 * code action, and can release them before the command runs. The click then fails with "Actual command not found". A
 * command without arguments does not use that cache (extHostCommands.ts, VS Code 1.139).
 */
export function createCommandBinder({ subscriptions }: ExtensionContext): BindCommand {
  const registeredIds = new Set<string>()
  return ({ command, arguments: values = [], ...displayFields }) => {
    // The underscore hides the command from the list of keyboard shortcuts.
    const id = `_${command} ${JSON.stringify(values)}`
    if (!registeredIds.has(id))
      subscriptions.push(commands.registerCommand(id, () => commands.executeCommand(command, ...values)))
    registeredIds.add(id)
    return { ...displayFields, command: id }
  }
}
