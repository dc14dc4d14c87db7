/**
 * All limits of the engine. Hostile input may be slow, but it must not hang or exhaust memory. So its size is limited where
 * it enters, and the code after that has no limits of its own.
 */

/** Above these, something is not read or not checked, and a problem or an answer says so. */
export const INPUT_LIMITS = {
  /** The objects that all kustomizations build together. Each level of kustomizations can double them. */
  builtObjects: 300_000,
} as const

/** These only shorten what people read. A shortened list says how much is left out. */
export const DISPLAY_LIMITS = {
  /** The steps of one answer in an editor. */
  steps: 1_000,
} as const
