import manifest from '../../package.json' with { type: 'json' }

/**
 * Formats an unexpected error, or its stack, for a bug report. The first line is the version, such as "Whichrule 1.2.0",
 * because only the source maps of that release can resolve the stack (see scripts/resolve-stack.mjs).
 */
export const formatCrash = (error: unknown): string => `Whichrule ${manifest.version}\n${formatStack(error)}`

function formatStack(error: unknown): string {
  if (!(error instanceof Error) || !error.stack) return String(error)
  // In Firefox and Safari, a stack only has the frames.
  return error.stack.includes(error.message) ? error.stack : `${error}\n${error.stack}`
}
