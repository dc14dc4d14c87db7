/** Shorter work shows no progress, because it would only flicker. */
export const PROGRESS_DELAY_MS = 500
