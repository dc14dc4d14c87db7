import { isAdminRequest } from '../../api/admin-request.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import type { Who } from '../../api/permissions.ts'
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
import { formatAdminPathsText, formatHoldersText, formatPermissionsText } from '../formats/permissions.ts'
import { parseAuditPolicyOption } from '../input/audit-policy-option.ts'
import { failAtExceededLimits } from '../input/exceeded-limits.ts'
import { PATHS_HELP } from '../input/find-files.ts'
import { separateLogs } from '../input/further-logs.ts'
import { createObjectNamer, type OpenGroup, openGroupsAsCluster } from '../input/group.ts'
import { INPUT_OPTIONS } from '../input/input-options.ts'
import { readFilesToCheck } from '../input/load-input.ts'
import { withNamedChart } from '../input/named-chart.ts'
import { expandTargetOption, pathsOrDefault } from '../input/target.ts'
import { REQUEST_OPTIONS, withRequestFlags } from '../questions/request-arguments.ts'
import { clusterQuestionOfRequests } from '../questions/requests.ts'
import { runWithProgress } from '../terminal/progress.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { parseMinimumPeriod, printUsage, USAGE_OPTIONS } from './usage.ts'
import { requireCompleteConfigurations, requireWritableInput } from './write-edit.ts'

const FORMATS = ['text', 'json'] as const

const OPTIONS = {
  ...formatOption(FORMATS),
  ...REQUEST_OPTIONS,
  request: { value: 'TEXT', description: 'The same as REQUEST.' },
  ...USAGE_OPTIONS,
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
    'whichrule permissions "become cluster-admin"',
    'whichrule permissions --log audit.log --prune deploy/ audit-policy.yaml',
    'whichrule permissions --log export.json --audit-policy eks deploy/',
  ],
  usage: [
    '--as USER [OPTIONS] [PATH…]',
    'VERB RESOURCE [NAME] [OPTIONS] [-f PATH]…',
    '"REQUEST" [OPTIONS] [PATH…]',
    '--log FILE [OPTIONS] [PATH…]',
  ],
  notes: [
    'A REQUEST has the same forms as for "whichrule explain", and its user is ignored. If you name no namespace, permissions in all namespaces are listed. The request "become cluster-admin" lists who has every permission, and the steps with which others can get it.',
    PATHS_HELP,
  ],
  options: OPTIONS,
  exitStatus:
    '0 permissions found. 1 none found, the audit policy of --log is missing or wrong, or --prune leaves an unused permission. 2 the command failed, or a file could not be read or written.',
  run,
}

type Values = CliArguments<typeof OPTIONS>['values']

async function run(args: CliArguments<typeof OPTIONS>, terminal: Terminal): Promise<ExitStatus> {
  const { values: rawValues, positionals } = withNamedChart(args, terminal)
  const request = rawValues.request === undefined ? undefined : withRequestFlags(rawValues.request, rawValues)
  const values = expandTargetOption(rawValues, terminal)
  const { format = 'text', prune, write } = values
  const { logs, paths } = await separateLogs('log', values.log, positionals, terminal)
  rejectContradictions(request, values, paths)
  const auditPolicy = parseAuditPolicyOption(values['audit-policy'], terminal)
  const minimumPeriod = parseMinimumPeriod(values['min-period'])
  const inputs = [
    ...pathsOrDefault(paths, values),
    ...(auditPolicy && !auditPolicy.published ? [auditPolicy.name] : []),
  ]
  const cliOptions = { namespace: parseNamespaceOption(values.namespace) }
  const needs = clusterQuestionOfRequests(request === undefined ? [] : [request])
  const { groups } = await readFilesToCheck(inputs, terminal, values, cliOptions, {
    ...needs,
    ...(!needs.analyzers?.includes('rbac') && { analyzers: ['rbac'] }),
    needsMarkers: prune === true,
    logs,
  })
  if (write) requireCompleteConfigurations(groups)
  const mergedGroup = openGroupsAsCluster(groups, cliOptions, values.target)
  const { snapshot, options } = mergedGroup
  const view = { ...terminal, nameObject: createObjectNamer(groups) }
  const who = { user: values.as ?? '', ...(values['as-group'] && { groups: values['as-group'] }) }
  if (logs) {
    return await printUsage(
      { logs, who: who.user || who.groups ? who : undefined, auditPolicy, minimumPeriod, prune, write, format },
      mergedGroup,
      view,
    )
  }
  const status = await (request === undefined
    ? printPermissions(who, mergedGroup, format, view)
    : printHolders(request, snapshot, options, format, view))
  failAtExceededLimits([mergedGroup], terminal)
  return status
}

function rejectContradictions(request: string | undefined, values: Values, paths: readonly string[]): void {
  const { log, prune, write, as, subresource, selector } = values
  if (write && !prune) throw new CommandError('--write needs --prune.')
  const logOption = (['prune', 'audit-policy', 'min-period'] as const).find(name => values[name] !== undefined)
  if (logOption && !log) throw new CommandError(`--${logOption} needs an audit log: --log FILE.`)
  if (log && request !== undefined)
    throw new CommandError('--log cannot be used with a request. Select roles with --as.')
  if (log?.includes('-') && paths.includes('-')) throw new CommandError('only one input can be "-" (standard input).')
  if (write) requireWritableInput(paths, values)
  if (request === undefined && ((as === undefined && !log) || (subresource ?? selector) !== undefined))
    throw new CommandError('permissions needs either --as USER or a request, such as "get secrets".')
}

/** Prints what a user can do, and returns 1 if that is nothing. */
async function printPermissions(
  who: Who,
  { snapshot, options }: OpenGroup,
  format: (typeof FORMATS)[number],
  terminal: Terminal & View,
): Promise<ExitStatus> {
  const listing = runWithProgress(listPermissions(who, snapshot, options), 'Listing permissions', terminal)
  await terminal.out(
    format === 'json' ? formatJsonOutput(listing, terminal) : formatPermissionsText(listing, terminal),
    format,
  )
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
  const formatText = () =>
    isAdminRequest(request) ? formatAdminPathsText(listing, terminal) : formatHoldersText(listing, request, terminal)
  await terminal.out(format === 'json' ? formatJsonOutput(listing, terminal) : formatText(), format)
  return listing.holders.length > 0 ? 0 : 1
}
