import { DISPLAY_LIMITS } from '../../../server/src/base/limits.ts'

/** Earlier requests without repetition, the latest first. */
export const addRequestToHistory = (history: readonly string[], request: string): string[] =>
  [request, ...history.filter(earlierRequest => earlierRequest !== request)].slice(0, DISPLAY_LIMITS.items)
