/** Finds the holders that the base lists, and this build does not. `explain` can lose them too, so the commands would still agree. */
import { root } from '../../scripts/paths.ts'
import { formatHolderAddress } from '../../server/src/api/answer-notes.ts'
import { distinctBy } from '../../server/src/base/distinct-by.ts'
import type { Holder, Holders } from '../../server/src/index.ts'
import { listRows } from '../support/agreement/holders.ts'
import { ADMIN_REQUEST } from '../support/agreement/rbac-questions.ts'
import { runWhichrule } from './commands.ts'

/** They are fixed, because a request from this build's bindings would vanish together with its target. */
const REQUESTS = [ADMIN_REQUEST, 'get secrets', 'list pods']

export const findVanishedHolders = (cwd: string, base: string): string[] =>
  REQUESTS.flatMap(request => {
    const vanished = listVanished(listHolders(base, request, cwd), listHolders(root, request, cwd))
    return distinctBy(vanished, formatName).map(
      holder => `whichrule permissions "${request}" no longer lists ${formatName(holder)} (${formatLine(holder)}).`,
    )
  })

/** A command that prints no result has no holders. */
function listHolders(project: string, request: string, cwd: string): Holder[] {
  const { stdout } = runWhichrule(project, ['permissions', request, '--format', 'json'], cwd)
  return stdout === '' ? [] : listRows(JSON.parse(stdout) as Holders)
}

function listVanished(before: readonly Holder[], after: readonly Holder[]): Holder[] {
  const without = (holders: readonly Holder[], others: readonly Holder[]) =>
    holders.filter(holder => !others.some(other => formatName(other) === formatName(holder)))
  // An installer that is newly read can rename a chart's account, or move it. The new holder then comes from the same line.
  const renamed = without(after, before).map(formatLine)
  return without(before, after).filter(holder => !renamed.includes(formatLine(holder)))
}

const formatName = (holder: Holder): string => `${holder.kind} ${formatHolderAddress(holder)}`

const formatLine = ({ uri, range }: Holder): string => `${uri}:${range.start.line + 1}`
