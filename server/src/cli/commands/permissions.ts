import type { ExplainOptions } from '../../api/explanation.ts'
import { listHolders, listPermissions } from '../../features/query/permissions.ts'
import { ANY_NAMESPACE } from '../../request/normalize.ts'
import { mainRequest, parseRequest } from '../../request/parse-request.ts'
import { getRequestFiles } from '../../workspace/request-files.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { parseCliArguments } from '../arguments.ts'
import { type Command, CommandError, type ExitStatus } from '../command.ts'
import { DEPLOYMENT_HELP, DEPLOYMENT_OPTIONS, expandDeploymentOption, pathsOrDefault } from '../deployment.ts'
import { PATHS_HELP } from '../files.ts'
import { readFilesToCheck } from '../files-to-check.ts'
import { formatJsonOutput } from '../formats/json.ts'
import { formatHoldersText, formatPermissionsText } from '../formats/permissions.ts'
import { reportMissingBases } from '../gaps.ts'
import { createObjectNamer, openGroupsAsCluster } from '../group.ts'
import { NAMESPACE_HELP, NAMESPACE_OPTION, parseChoiceOption, parseNamespaceOption } from '../options.ts'
import { runWithProgress } from '../progress.ts'
import type { View } from '../report.ts'
import { clusterQuestionOfRequests, splitRequestArgument } from '../requests.ts'
import type { Terminal } from '../terminal.ts'

const FORMATS = ['text', 'json'] as const

const HELP = `whichrule permissions: list what a user can do, or who can send a request.

Usage: whichrule permissions --as USER [--as-group GROUP]… [OPTIONS] [PATH…]
       whichrule permissions REQUEST [OPTIONS] [PATH…]

${PATHS_HELP}

Options:
  --as USER                  The user whose permissions to list, such as alice. A service account is
                             NAMESPACE/NAME, or NAME if only one namespace has it.
  --as-group GROUP           A group of the user. Can be repeated. Default: the groups that the name
                             implies, such as system:authenticated.
  --request TEXT             The same as REQUEST: list who can send it. It has the same forms as in explain,
                             and a user in it is ignored. Without a namespace, all namespaces are listed.
${NAMESPACE_HELP}
${DEPLOYMENT_HELP}
  --format FORMAT            ${FORMATS.join(', ')}. Default: text.
  --help                     Show this help.

Exit status: 0 permissions found, 1 none found, 2 the command failed, or a file could not be read.

Examples:
  whichrule permissions --as shop/web manifests/
  whichrule permissions 'get secrets'
  whichrule permissions 'kubectl delete pod web-0 -n shop' manifests/
`

const OPTIONS = {
  ...NAMESPACE_OPTION,
  ...DEPLOYMENT_OPTIONS,
  as: { type: 'string' },
  'as-group': { type: 'string', multiple: true },
  request: { type: 'string' },
  format: { type: 'string' },
} as const

export const permissionsCommand: Command = {
  name: 'permissions',
  summary: 'list what a user can do, or who can send a request',
  help: HELP,
  run,
}

async function run(args: string[], terminal: Terminal): Promise<ExitStatus> {
  const { values: typed, positionals } = parseCliArguments(args, OPTIONS)
  const isAsked = (typed.request ?? typed.as) !== undefined
  const { request = typed.request, paths } = isAsked
    ? { paths: positionals }
    : splitRequestArgument(positionals, terminal.cwd)
  const values = expandDeploymentOption(typed, terminal)
  const format = parseChoiceOption('format', values.format, FORMATS) ?? 'text'
  if ((values.as === undefined) === (request === undefined)) {
    throw new CommandError(`permissions needs either --as USER or a request in quotes, such as 'get secrets'.`)
  }
  const given = { namespace: parseNamespaceOption(values.namespace) }
  const { groups } = await readFilesToCheck(pathsOrDefault(paths, values), terminal, values, given, {
    ...clusterQuestionOfRequests(request === undefined ? [] : [request]),
    analyzers: ['rbac'],
  })
  const opened = openGroupsAsCluster(groups, given, values.deployment)
  reportMissingBases([opened], terminal)
  const { snapshot, options } = opened
  const view = { ...terminal, nameObject: createObjectNamer(groups) }
  if (request !== undefined) return tellHolders(request, snapshot, options, format, view)
  const who = { user: values.as ?? '', ...(values['as-group'] && { groups: values['as-group'] }) }
  const listing = runWithProgress(listPermissions(who, snapshot, options), 'Listing permissions', terminal)
  await terminal.out(format === 'json' ? formatJsonOutput(listing, view) : formatPermissionsText(listing, view), format)
  return listing.permissions.length > 0 ? 0 : 1
}

async function tellHolders(
  text: string,
  snapshot: Snapshot,
  options: ExplainOptions,
  format: (typeof FORMATS)[number],
  terminal: Terminal & View,
): Promise<ExitStatus> {
  const parsed = parseRequest(
    text,
    getRequestFiles(snapshot),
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
