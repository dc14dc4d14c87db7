/** Loads a folder once, as the command line does, so that a test can ask many questions about it. */
import { PassThrough } from 'node:stream'
import { CommandError } from '../../../server/src/cli/arguments/command.ts'
import { narrowGroupToQuery, type OpenGroup, openGroupsAsCluster } from '../../../server/src/cli/input/group.ts'
import { readFilesToCheck } from '../../../server/src/cli/input/load-input.ts'
import { createTerminal } from '../../../server/src/cli/terminal/terminal.ts'

export type OpenFolder = Pick<OpenGroup, 'snapshot' | 'options'>

/** Returns undefined if the command line refuses the folder, for example because it has no manifests. */
export async function openFolder(folder: string): Promise<OpenFolder | undefined> {
  const discarded = new PassThrough().resume()
  const streams = { stdout: discarded, stderr: discarded, stdin: discarded }
  const terminal = createTerminal({ ...streams, env: {}, cwd: () => folder, uptime: () => 0 })
  try {
    const { groups } = await readFilesToCheck(['.'], { ...terminal, logWorker: '' })
    return narrowGroupToQuery(openGroupsAsCluster(groups, {}))
  } catch (error) {
    if (error instanceof CommandError) return undefined
    throw error
  }
}
