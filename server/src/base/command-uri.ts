/**
 * The address of a link that runs a command in VS Code. VS Code decodes it twice, so a percent sign in a
 * parameter, as in "file:///c%3A/", is written as an escape of JSON.
 */
export const formatCommandUri = (command: string, ...parameters: unknown[]): string =>
  `command:${command}?${encodeURIComponent(JSON.stringify(parameters).replaceAll('%', '\\u0025'))}`
