import { DISPLAY_LIMITS } from '../../../server/src/base/limits.ts'
import { shortenList } from '../../../server/src/base/wording.ts'
import type { CurrentTarget, SelectedTarget } from '../../../server/src/lsp/protocol.ts'

export const lastUriSegment = (uri: string): string => {
  const name = uri.slice(uri.lastIndexOf('/') + 1)
  try {
    return decodeURIComponent(name)
  } catch {
    return name
  }
}

/** "overlays/prod", "charts/shop + values-prod.yaml", "3 targets", or "no chart or overlay". */
export function formatCurrentTarget({ names, selection }: CurrentTarget): string {
  const [name = 'no chart or overlay', ...others] = names
  if (others.length > 0) return `${names.length} targets`
  const { values = [], set = [] } = selection && selection.name === undefined ? selection : {}
  return [name, ...values.map(lastUriSegment), ...set].join(' + ')
}

const shortList = (texts: readonly string[]): readonly string[] =>
  shortenList(texts, { most: DISPLAY_LIMITS.names + 1, kept: DISPLAY_LIMITS.names })

/** Plain files have no name to show, so they only get a status item if it has to warn of a gap or show a selection. */
export const isWorthShowing = ({ names, gaps, isSelected }: CurrentTarget): boolean =>
  names.length > 0 || gaps.length > 0 || isSelected

/**
 * Formats the status bar item. A pin marks a manually selected target, and a warning marks sources that could not be
 * read.
 */
export function formatTargetStatus(currentTarget: CurrentTarget): { text: string; tooltip: string } {
  const { names, isSelected, assumptions, gaps } = currentTarget
  const targetNames =
    names.length > 0 ? shortList(names).join(', ') : 'the files as they are written, without a chart or overlay'
  return {
    text: `$(${isSelected ? 'pinned' : 'layers'}) ${formatCurrentTarget(currentTarget)}${gaps.length > 0 ? ' $(warning)' : ''}`,
    tooltip: [
      `Answers are about ${targetNames}, ${isSelected ? 'as selected' : 'because of the open file'}.`,
      ...(assumptions.length > 0 ? [`Assumes: ${shortList(assumptions).join(', ')}`] : []),
      ...shortList(gaps).map(gap => `Not read: ${gap}`),
    ].join('\n'),
  }
}

/** For the configuration: "shop-prod" for the chart shop with values-prod.yaml. */
export function suggestTargetName({ kustomize, helm, context, release, values = [] }: SelectedTarget): string {
  const variants = values.map(valuesUri => lastUriSegment(valuesUri).replace(/[-._]?values[-._]?|\.?ya?ml$/g, ''))
  return [release ?? context ?? lastUriSegment(kustomize ?? helm ?? ''), ...variants].filter(Boolean).join('-')
}
