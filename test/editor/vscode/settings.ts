/**
 * Settings of every VS Code under test: nothing pops up, uses the network or moves without input. The web's defaults differ
 * from the desktop's: without `files.autoSave` off it saves as one types.
 *
 * Do not add a value that VS Code migrates, such as `extensions.autoUpdate: false`. It would edit settings.json in the
 * middle of a test, and any edit withdraws the proposals of Allow This.
 */
export const quietSettings = {
  'chat.disableAIFeatures': true,
  'editor.accessibilitySupport': 'off',
  'editor.cursorBlinking': 'solid',
  'extensions.autoCheckUpdates': false,
  'extensions.ignoreRecommendations': true,
  'files.autoSave': 'off',
  'git.enabled': false,
  // It would watch the ports of all processes, also those of other tests.
  'remote.autoForwardPorts': false,
  'telemetry.telemetryLevel': 'off',
  'update.mode': 'none',
  'workbench.enableExperiments': false,
  // A webview takes the focus asynchronously. On a busy machine, that would close an input box that has just opened.
  'workbench.quickOpen.closeOnFocusLost': false,
  'workbench.secondarySideBar.defaultVisibility': 'hidden',
  'workbench.startupEditor': 'none',
  'workbench.tips.enabled': false,
} as const satisfies Settings

export type Settings = Readonly<Record<string, unknown>>
