import rows from './data/feature-gates.json' with { type: 'json' }
import { findNearestWord } from './nearest.ts'
import { formatMinor, type Minor, minorOfVersion, type VersionRange } from './version.ts'

export type FeatureGate = keyof typeof rows

interface GateStage {
  since: Minor
  /** A gate is usually locked to its default when it becomes generally available. If it is not, its stage is "unlocked GA". */
  stage: 'alpha' | 'beta' | 'unlocked GA' | 'GA' | 'gone'
  on: boolean
}

const stepOf = ([version, stage, on]: readonly unknown[]): GateStage => ({
  since: minorOfVersion(String(version)),
  stage: stage as GateStage['stage'],
  on: on === true,
})

/** The gates that affect fields of the supported kinds, with their stages: pkg/features/kube_features.go. */
const GATES: ReadonlyMap<string, readonly GateStage[]> = new Map(
  Object.entries(rows).map(([gate, steps]) => [gate, steps.map(stepOf)]),
)

/**
 * Suggests a correction for a misspelled feature gate. Other unknown names return undefined, because Kubernetes has
 * many gates that are not listed here.
 */
export const suggestGate = (name: string): string | undefined =>
  GATES.has(name) ? undefined : findNearestWord(name, GATES.keys())

/**
 * Whether a gate is on: its value in --feature-gates, or else its default in that version. A gate in the stage "GA"
 * can no longer be changed; one that does not exist yet, or was removed with its feature, is off.
 */
export function isGateEnabled(gate: FeatureGate, version: Minor, flags: Readonly<Record<string, boolean>>): boolean {
  const step = GATES.get(gate)?.findLast(({ since }) => since <= version)
  if (step === undefined || step.stage === 'gone') return false
  return step.stage === 'GA' ? step.on : (flags[gate] ?? step.on)
}

/** Returns a note for each known gate that cannot have its given value at either end of the range. */
export const describeIgnoredGates = (flags: Readonly<Record<string, boolean>>, { from, to }: VersionRange): string[] =>
  Object.entries(flags)
    .filter(
      ([gate, on]) => isKnownGate(gate) && [from, to].every(version => isGateEnabled(gate, version, flags) !== on),
    )
    .map(
      ([gate, on]) => `${gate}=${on} is ignored: this feature gate cannot be changed in Kubernetes ${formatMinor(to)}.`,
    )

const isKnownGate = (name: string): name is FeatureGate => GATES.has(name)
