/** In a notification, VS Code shows "[text](command:…)" as a link that can run any command, and has no way to escape it. */
export const disableMarkdownLinks = (text: string): string => text.replaceAll('](', '] (')
