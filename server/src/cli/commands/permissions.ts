import type { ExplainOptions } from '../../api/explanation.ts'
import { listHolders, listPermissions } from '../../features/query/permissions.ts'
import { getRequestFiles } from '../../features/query/request-files.ts'
import { ANY_NAMESPACE } from '../../request/model/normalize.ts'
import { mainRequest, parseRequest } from '../../request/parse-request.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { type Command, CommandError, type ExitStatus } from '../arguments/command.ts'
import type { CliArguments } from '../arguments/declaration.ts'
import { formatOption, NAMESPACE_OPTION, parseNamespaceOption } from '../arguments/options.ts'
import type { View } from '../check/report.ts'
import { formatJsonOutput } from '../formats/json.ts'
import { formatHoldersText, formatPermissionsText } from '../formats/permissions.ts'
import { failAtExceededLimits } from '../input/exceeded-limits.ts'
import { PATHS_HELP } from '../input/find-files.ts'
import { createObjectNamer, openGroupsAsCluster } from '../input/group.ts'
import { INPUT_OPTIONS } from '../input/input-options.ts'
import { readFilesToCheck } from '../input/load-input.ts'
import { withNamedChart } from '../input/named-chart.ts'
import { expandTargetOption, pathsOrDefault } from '../input/target.ts'
import { REQUEST_OPTIONS, withRequestFlags } from '../questions/request-arguments.ts'
import { clusterQuestionOfRequests } from '../questions/requests.ts'
import { runWithProgress } from '../terminal/progress.ts'
import type { Terminal } from '../terminal/terminal.ts'

const FORMATS = ['text', 'json'] as const

const OPTIONS = {
  ...formatOption(FORMATS),
  ...REQUEST_OPTIONS,
  request: { value: 'TEXT', description: 'The same as REQUEST.' },
  ...INPUT_OPTIONS,
  ...NAMESPACE_OPTION,
} as const

export const permissionsCommand: Command<typeof OPTIONS> = {
  name: 'permissions',
  summary: 'list what a user can do, or who can send a request',
  examples: [
    'whichrule permissions --as shop/web',
    'whichrule permissions get secrets -n shop',
    'whichrule permissions "kubectl delete pod web-0 -n shop" manifests/',
  ],
  usage: ['--as USER [OPTIONS] [PATH…]', 'VERB RESOURCE [NAME] [OPTIONS] [-f PATH]…', '"REQUEST" [OPTIONS] [PATH…]'],
  notes: [
    'A REQUEST has the same forms as for "whichrule explain", and its user is ignored. If you name no namespace, permissions in all namespaces are listed.',
    PATHS_HELP,
  ],
  options: OPTIONS,
  exitStatus: '0 permissions found, 1 none found, 2 the command failed, or a file could not be read.',
  run,
}

async function run(args: CliArguments<typeof OPTIONS>, terminal: Terminal): Promise<ExitStatus> {
  const { values: rawValues, positionals: paths } = withNamedChart(args, terminal)
  const request = rawValues.request === undefined ? undefined : withRequestFlags(rawValues.request, rawValues)
  const values = expandTargetOption(rawValues, terminal)
  const format = values.format ?? 'text'
  if (request === undefined && (values.as === undefined || (values.subresource ?? values.selector) !== undefined)) {
    throw new CommandError('permissions needs either --as USER or a request, such as "get secrets".')
  }
  const cliOptions = { namespace: parseNamespaceOption(values.namespace) }
  const { groups } = await readFilesToCheck(pathsOrDefault(paths, values), terminal, values, cliOptions, {
    ...clusterQuestionOfRequests(request === undefined ? [] : [request]),
    analyzers: ['rbac'],
  })
  const mergedGroup = openGroupsAsCluster(groups, cliOptions, values.target)
  const { snapshot, options } = mergedGroup
  const view = { ...terminal, nameObject: createObjectNamer(groups) }
  if (request !== undefined) {
    const status = await printHolders(request, snapshot, options, format, view)
    failAtExceededLimits([mergedGroup], terminal)
    return status
  }
  const who = { user: values.as ?? '', ...(values['as-group'] && { groups: values['as-group'] }) }
  const listing = runWithProgress(listPermissions(who, snapshot, options), 'Listing permissions', terminal)
  await terminal.out(format === 'json' ? formatJsonOutput(listing, view) : formatPermissionsText(listing, view), format)
  failAtExceededLimits([mergedGroup], terminal)
  return listing.permissions.length > 0 ? 0 : 1
}

/** Prints who can send the request, and returns 1 if no one can. */
async function printHolders(
  text: string,
  snapshot: Snapshot,
  options: ExplainOptions,
  format: (typeof FORMATS)[number],
  terminal: Terminal & View,
): Promise<ExitStatus> {
  const parsed = parseRequest(
    text,
    getRequestFiles(snapshot, options),
    options.namespace ?? ANY_NAMESPACE,
    options.kubernetesVersion,
  )
  if ('problem' in parsed) throw new CommandError(parsed.problem.message)
  const request = mainRequest(parsed)
  if (!request) throw new CommandError('this is not a request to the API server.')
  const listing = runWithProgress(listHolders(request, snapshot, options), 'Listing permissions', terminal)
  await terminal.out(
    format === 'json' ? formatJsonOutput(listing, terminal) : formatHoldersText(listing, request, terminal),
    format,
  )
  return listing.holders.length > 0 ? 0 : 1
}
