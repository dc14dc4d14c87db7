/** Words a change that a diff did not compare. */

import { hintsAtAccess } from '../base/access-keys.ts'
import { DISPLAY_LIMITS } from '../base/limits.ts'
import { formatQuantity, listAnd, NAMES_LIMIT, shortenList } from '../base/wording.ts'
import type { UncomparedChange } from './diff.ts'

/** Combines the changes of one subject, from several keys or targets. */
export function joinChanges(changes: readonly [UncomparedChange, ...UncomparedChange[]]): UncomparedChange {
  const [{ action, subject }] = changes
  const join = (list: 'setKeys' | 'removedKeys' | 'inputs') => {
    const items = [...new Set(changes.flatMap(change => change[list] ?? []))]
    return items.length > 0 && { [list]: items }
  }
  const { version } = changes.find(change => change.version) ?? {}
  return { action, subject, ...(version && { version }), ...join('setKeys'), ...join('removedKeys'), ...join('inputs') }
}

/** A part of a sentence. Markdown shows a key as code. */
export type ChangePart = string | { key: string }

/** "sets rbac.create and 12 other values of chart shop" */
export function describeChange(change: UncomparedChange): ChangePart[] {
  const { action, subject, version, setKeys = [], removedKeys = [], inputs = [] } = change
  const clauses = [
    ...(setKeys.length > 0 ? [['sets ', ...listKeys(setKeys)]] : []),
    ...(removedKeys.length > 0 ? [['removes ', ...listKeys(removedKeys)]] : []),
    ...(inputs.length > 0 ? [[`changes ${listAnd(shortenList(inputs, NAMES_LIMIT))}`]] : []),
  ]
  const details = clauses.flatMap((clause, i) => (i > 0 ? [', and ', ...clause] : clause))
  if (action === 'changes' && !version && details.length > 0)
    return [...details, ` ${inputs.length > 0 ? 'for' : 'of'} ${subject}`]
  const versions = [...new Set([version?.before, version?.after])].filter(Boolean).join(' → ')
  return [
    `${action} ${subject}${versions && `: version ${versions}`}`,
    ...(details.length > 0 ? [', and ', ...details] : []),
  ]
}

export const formatChange = (change: UncomparedChange): string =>
  describeChange(change)
    .map(part => (typeof part === 'string' ? part : part.key))
    .join('')

/** Keys about access come first, and are never cut. Of their many subkeys, only the common part is named. */
function listKeys(keys: readonly string[]): ChangePart[] {
  const allAccessKeys = keys.filter(hintsAtAccess)
  const accessKeys =
    allAccessKeys.length > DISPLAY_LIMITS.names ? [...new Set(allAccessKeys.map(cutAfterAccessWord))] : allAccessKeys
  const others = keys.filter(key => !hintsAtAccess(key))
  const room = Math.max(2 - accessKeys.length, 0)
  const shown = [...accessKeys, ...(others.length > room + 1 ? others.slice(0, room) : others)]
  const rest = accessKeys.length + others.length - shown.length
  const parts: ChangePart[] = [...shown.map(key => ({ key })), ...(rest > 0 ? [formatQuantity(rest, 'other key')] : [])]
  return parts.flatMap((part, i) => (i === 0 ? part : [i === parts.length - 1 ? ' and ' : ', ', part]))
}

function cutAfterAccessWord(key: string): string {
  const steps = key.split('.')
  return steps.slice(0, steps.findIndex(hintsAtAccess) + 1 || undefined).join('.')
}
