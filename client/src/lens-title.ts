import type { Command } from 'vscode'

const ICONS: Readonly<Record<string, string>> = {
  'whichrule.explain': '$(play)',
  'whichrule.showCoverage': '$(table)',
  'whichrule.showBindings': '$(references)',
  'whichrule.showDiff': '$(diff)',
}

/**
 * Adds the icon to a lens's title. A summary lens that runs Explain Match also gets that name as a prefix, so that
 * every lens line starts with it. Other lenses have no room for their action's name.
 */
export function decorateLensTitle({ command, title, tooltip = title }: Command): string {
  const needsAction = command === 'whichrule.explain' && tooltip !== title
  const text = needsAction ? `${tooltip} · ${title}` : title
  return `${ICONS[command] ?? ''}\u00a0${text}`
}
