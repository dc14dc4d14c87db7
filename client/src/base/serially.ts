/** Wraps `work` so that runs never overlap. Calls during a run are coalesced into one further run. */
export function serializeRuns(work: () => Promise<void>): () => Promise<void> {
  let currentRun: Promise<void> | undefined
  let isRunRequested = false
  const run = async (): Promise<void> => {
    do {
      isRunRequested = false
      await work()
    } while (isRunRequested)
  }
  return () => {
    isRunRequested = true
    currentRun ??= run().finally(() => {
      currentRun = undefined
    })
    return currentRun
  }
}
