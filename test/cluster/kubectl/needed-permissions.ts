/** Compares Whichrule's answer for a whole command with what happens to a user who has certain permissions. */
import { stringify } from 'yaml'
import { summarizeCommand } from '../../../server/src/features/query/overall.ts'
import { explain } from '../../../server/src/index.ts'
import { kubernetesVersion } from '../control-plane/programs.ts'
import type { Difference } from '../differences.ts'
import { type Command, findFile, formatCommand, formatRequest, NAMESPACE, predictRequests } from './commands.ts'
import { findObject } from './objects.ts'
import { buildRoles, listPermissions } from './roles.ts'
import type { Outcome, Run } from './run-command.ts'

/** A run with the permissions that Whichrule names and, if there are several, a run without each of them. */
export function planRuns(command: Command): Run[] {
  const permissions = listPermissions(predictRequests(command).requests)
  if (command.isNotFound || permissions.length === 0) return []
  const omitted = permissions.length > 1 && !command.isLong ? permissions : []
  const fewer = omitted.map(one => ({ command, permissions: permissions.filter(other => other !== one) }))
  return [{ command, permissions }, ...fewer]
}

/** "Depends" is always a difference. */
export function compareAnswer(outcome: Outcome): Difference[] {
  const { hasWorked, stderr } = outcome
  const whichrule = explainCommand(outcome)
  if (whichrule.startsWith(hasWorked ? 'Allowed' : 'Denied')) return []
  return [
    { case: formatRun(outcome), whichrule, real: hasWorked ? 'works' : `fails: ${readError(stderr)}`, input: stderr },
  ]
}

const USER = 'alice'
const VERDICTS = { true: 'Allowed', false: 'Denied', depends: 'Depends' }

/** The beginning of Whichrule's answer: "Allowed", "Denied" or "Depends". */
function explainCommand({ command, permissions = [] }: Run): string {
  // Whether a user can bind a role depends on its rules.
  const roles = (command.objects ?? []).map(name => findObject(name)).filter(({ kind }) => kind === 'Role')
  const objects = [...buildRoles(permissions, USER), ...roles, findFile(command)?.object].filter(Boolean)
  const texts = [{ uri: 'file:///objects.yaml', text: objects.map(object => stringify(object)).join('---\n') }]
  const { requests, main } = predictRequests(command)
  const answers = requests
    .map(request => ({ ...request, user: USER }))
    .map(request => ({ request, explanations: explain(texts, request, { kubernetesVersion, namespace: NAMESPACE }) }))
  const { text, deciding } = summarizeCommand(answers, main)
  if (text) return /^\w+/.exec(text)?.[0] ?? text
  const answer = answers[deciding]?.explanations.find(explanation => explanation.kind === 'rbac')
  return answer ? VERDICTS[`${answer.outcome.allowed}`] : 'no answer'
}

function formatRun({ command, permissions = [] }: Run): string {
  const granted = permissions.map(formatRequest)
  const named = listPermissions(predictRequests(command).requests).map(formatRequest)
  const omitted = named.find(permission => !granted.includes(permission))
  return omitted ? `${formatCommand(command)} > without ${omitted}` : formatCommand(command)
}

/** The essence of kubectl's last complaint, such as "cannot create configmaps". */
function readError(stderr: string): string {
  const [, verb, resource] = [...stderr.matchAll(/cannot (\w+) resource \\?"([^"\\]+)/g)].at(-1) ?? []
  return verb ? `cannot ${verb} ${resource}` : stderr.trim().replaceAll('\n', ' ')
}
