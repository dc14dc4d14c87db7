/** Compares the connections of several installations. */

import type { Reach } from '../../../api/reach.ts'

export interface NamedReach {
  /** The name of the installation: "overlays/prod". */
  name: string
  reach: Reach
}

export const withOtherInstallations = (shown: NamedReach, _others: readonly NamedReach[]): Reach => shown.reach

export const hasSameConnections = (a: Reach, b: Reach): boolean => a === b
