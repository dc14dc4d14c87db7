/** The delay before a progress indicator appears. For work that ends sooner, the indicator would only flicker. */
export const PROGRESS_DELAY_MS = 500

/** No one can read a line that changes more often. */
export const PROGRESS_REDRAW_MS = 100

/** How far a phase of long work has come. */
export interface PhaseProgress {
  /** "Rendering charts" */
  phase: string
  done: number
  total: number
}

export const READING = 'Reading files'

export const BUILDING = 'Building targets'

export const RENDERING = 'Rendering charts'

/** Formats the count as "3 of 10". */
export const formatProgressCount = ({ done, total }: PhaseProgress): string => `${done + 1} of ${total}`
