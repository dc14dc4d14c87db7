import type { Preset } from '../api/problem.ts'
import { findNearestWord } from '../kubernetes/nearest.ts'

/** What each preset finds, for help texts, pages and settings. */
export const PRESET_DESCRIPTIONS: Readonly<Record<Preset, string>> = {
  recommended:
    'Objects and fields that Kubernetes rejects or ignores, entries that can never match, and files that contradict each other.',
  security:
    'Configuration that works but is risky, such as permissions that allow privilege escalation, or ports that are open to everyone.',
  tidy: 'Harmless lines that have no effect, such as duplicate entries.',
}

export const PRESETS = Object.keys(PRESET_DESCRIPTIONS) as readonly Preset[]

export const isPreset = (value: unknown): value is Preset => PRESETS.some(preset => preset === value)

/** Returns the error message for an unknown preset, and the most similar valid name. */
export function describeUnknownPreset(name: unknown): { message: string; suggestion?: string | undefined } {
  const choices = `is not a preset. Use one of: ${PRESETS.join(', ')}.`
  if (typeof name !== 'string') return { message: `This ${choices}` }
  return { message: `"${name}" ${choices}`, suggestion: findNearestWord(name, PRESETS) }
}
