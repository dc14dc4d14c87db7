/** Recognizes a suite's result lines in the console output of VS Code and its extensions. */
const MARK = /^ {2}[✔✖↻-] /

export const passedLine = (title: string, duration: number): string => `  ✔ ${title} (${duration} ms)`
export const failedLine = (title: string, error: unknown): string =>
  `  ✖ ${title}\n${error instanceof Error ? (error.stack ?? error.message) : String(error)}`
export const pendingLine = (title: string): string => `  - ${title}`
export const repeatedLine = (gesture: string, attempts: number, firstError: unknown): string =>
  `  ↻ Repeated: ${gesture} (${attempts} attempts). First failure: ${String(firstError).split('\n')[0]}`

export const isSuiteLine = (line: string): boolean => MARK.test(line)
export const isFailedLine = (line: string): boolean => line.startsWith('  ✖ ')
