import { isLevelOpen } from '../../analyzers/audit-caveats.ts'
import type { ExplanationDraft } from '../../analyzers/explanation.ts'
import { portsInWords } from '../../analyzers/port-ranges.ts'
import type { Explanation } from '../../api/explanation.ts'

/** The word follows from the outcome, so the two cannot disagree. */
export function wordOf({ kind, outcome }: ExplanationDraft): Pick<Explanation, 'word' | 'extent'> {
  if (kind === 'audit-policy') {
    if (isLevelOpen(outcome)) return { word: 'Depends' }
    const isLogged = outcome.level !== 'None' && outcome.events?.length !== 0
    return isLogged ? { word: 'Logged', extent: `at level ${outcome.level}` } : { word: 'Not logged' }
  }
  if (kind === 'csi-driver')
    return { word: outcome.published === 'depends' ? 'Depends' : outcome.published ? 'Mounted' : 'Not mounted' }
  if (outcome.allowed !== true) return { word: outcome.allowed === false ? 'Denied' : 'Depends' }
  return {
    word: 'Allowed',
    ...(kind === 'network-policy' && outcome.ports && { extent: `on ${portsInWords(outcome.ports)}` }),
  }
}
