/** The delay before a progress indicator appears. For work that ends sooner, the indicator would only flicker. */
export const PROGRESS_DELAY_MS = 500
