import type { Command } from 'vscode'

const ICONS: Readonly<Record<string, string>> = {
  'whichrule.explain': '$(play)',
  'whichrule.showCoverage': '$(table)',
  'whichrule.showBindings': '$(references)',
  'whichrule.showDiff': '$(diff)',
}

/**
 * Adds the icon to a lens's title. Each line starts with "Explain match", so a summary that asks a question gets this
 * action, which is its tooltip, in front. The other lenses have no room for theirs.
 */
export function decorateLensTitle({ command, title, tooltip = title }: Command): string {
  const needsAction = command === 'whichrule.explain' && tooltip !== title
  const text = needsAction ? `${tooltip} · ${title}` : title
  return `${ICONS[command] ?? ''}\u00a0${text}`
}
