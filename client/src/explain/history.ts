const MAX_LENGTH = 12

/** Earlier requests without repetition, the latest first. */
export const withRequest = (history: readonly string[], request: string): string[] =>
  [request, ...history.filter(other => other !== request)].slice(0, MAX_LENGTH)
