/** Applies the flags --selector and --namespace of the helmfile commands to a release. */

import type { Dict } from '../../helm/model/value.ts'
import { canBecomeText, hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { nameOf } from '../lookup.ts'
import { listFlagValues, type PassedFlags } from './passed-flags.ts'
import { addInput, type Scope } from './render.ts'
import { applyDefaults } from './unknown-values.ts'
import { dictAt, textAt, textOf } from './yaml-values.ts'

/** One selector must match with all of its terms. An unknown one counts, because some run usually passes each release. */
function selects(call: PassedFlags, release: Dict, spec: Dict): boolean {
  const readLabel = (key: string): string => {
    if (/^(?:name|namespace|chart)$/.test(key)) return nameOf(textAt(release, key))
    return textOf(dictAt(spec, 'commonLabels').get(key) ?? dictAt(release, 'labels').get(key))
  }
  const matches = (term: string): boolean => {
    const [, key = '', negation, value = ''] = /^([\w./-]+)(!?)=(.*)$/.exec(term) ?? []
    const label = applyDefaults(readLabel(key))
    if (key === '' || hasPlaceholder(label)) return true
    return negation ? value !== label : canBecomeText(value, label)
  }
  const selectors = listFlagValues(call, 'selector')
  return selectors.length === 0 || selectors.some(selector => selector.split(',').every(matches))
}

/** Returns the helmfile with the release's namespace, which is unknown if the commands disagree. */
export function selectRelease(scope: Scope, release: Dict, spec: Dict): { spec: Dict; isLeftOut: boolean } {
  const { commands } = scope
  if (!commands.some(({ flags }) => flags.some(([name]) => name === 'selector' || name === 'namespace')))
    return { spec, isLeftOut: false }
  for (const { file } of commands) addInput(scope, file)
  const selecting = commands.filter(call => selects(call, release, spec))
  const declared = applyDefaults(textAt(spec, 'namespace') || textAt(release, 'namespace'))
  const passed = selecting.map(call => listFlagValues(call, 'namespace').at(-1) ?? declared)
  const [first = declared, second] = new Set(passed.map(name => (hasPlaceholder(name) ? declared : name)))
  const value = second === undefined ? first : PLACEHOLDER
  return {
    spec: value === declared ? spec : new Map([...spec, ['namespace', { value }]]),
    isLeftOut: selecting.length === 0,
  }
}
