import { folderOfPath } from '../../../base/file-names.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { ApiServer, Mount, NewMount, ServerParts } from '../model/model.ts'
import type { GivenFlag } from '../model/read-flags.ts'
import { isExactMountPath, type ServerContext } from '../model/review.ts'
import { validateAuditFlags } from '../validate/validate.ts'

const POLICY_PATH = '/etc/kubernetes/audit/policy.yaml'
const LOG_PATH = '/var/log/kubernetes/audit/audit.log'

/** Log files of at most 1.1 GB, from the last 30 days. */
const LOG_ARGUMENTS = {
  'audit-log-path': LOG_PATH,
  'audit-log-maxage': '30',
  'audit-log-maxbackup': '10',
  'audit-log-maxsize': '100',
}

/** Mounts only the policy file, which exists on the node before the pod starts. */
export const createPolicyMount = (path: string): NewMount => ({
  name: 'audit-policy',
  path,
  type: 'File',
  readOnly: true,
})

/** Mounts the log's folder, because rotation renames files in it. */
export const createLogMount = (path: string): NewMount => ({
  name: 'audit-logs',
  path: folderOfPath(path) || '/',
  type: 'DirectoryOrCreate',
  readOnly: false,
})

export const addAuditPolicyFixes = (context: ServerContext): FixPlan[] =>
  addMissing(context, `Use the audit policy ${POLICY_PATH}`, {
    arguments: { 'audit-policy-file': POLICY_PATH },
    mounts: [createPolicyMount(POLICY_PATH)],
  })

/**
 * Returns a fix that enables the log backend. kube-apiserver validates the other log flags only once the backend is
 * enabled, so no fix is offered if they would then prevent startup.
 */
export function addAuditLogFixes(context: ServerContext, version: Minor): FixPlan[] {
  const log = { name: 'audit-log-path', path: [], text: LOG_PATH, value: LOG_PATH }
  if (validateAuditFlags(new Map(context.flags.given).set(log.name, log), version).length > 0) return []
  return addMissing(context, `Write the audit log to ${LOG_PATH}`, {
    arguments: LOG_ARGUMENTS,
    mounts: [createLogMount(LOG_PATH)],
  })
}

export const setUpAuditingFixes = (context: ServerContext): FixPlan[] =>
  addMissing(context, 'Set up audit logging', {
    arguments: { 'audit-policy-file': POLICY_PATH, ...LOG_ARGUMENTS },
    mounts: [createPolicyMount(POLICY_PATH), createLogMount(LOG_PATH)],
  })

/** Returns a fix that adds missing flags and mounts and fills in empty flags. Existing values are kept. */
function addMissing({ server, flags }: ServerContext, title: string, parts: ServerParts): FixPlan[] {
  const flagEntries = Object.entries(parts.arguments)
  const emptyFlagFixes = flagEntries.flatMap(([name, value]) => {
    const flag = flags.given.get(name)
    return flag?.text === '' ? [setFlagFixes(server, flag, value)] : []
  })
  if (server.misread.length > 0 || emptyFlagFixes.some(fixes => fixes.length === 0)) return []
  const additions = server.add({
    arguments: Object.fromEntries(flagEntries.filter(([name]) => !flags.given.has(name))),
    mounts: parts.mounts.filter(({ path }) => !server.mounts.some(mount => isExactMountPath(path, mount))),
  })
  return [
    {
      title,
      changes: [...emptyFlagFixes.flat().flatMap(fix => fix.changes), ...additions],
      outer: onNodes(server, parts.mounts),
    },
  ]
}

const onNodes = ({ addNodeFile }: ApiServer, mounts: readonly NewMount[]) =>
  mounts.flatMap(({ type, path }) => (type === 'File' ? (addNodeFile?.(path) ?? []) : []))

/**
 * Returns a fix that mounts a host path. It replaces an existing mount at `file` or at the same path, and otherwise
 * adds a mount.
 */
export function mountFromNodeFixes(server: ApiServer, added: NewMount, file = added.path): FixPlan[] {
  const old = server.mounts.find(mount => isExactMountPath(file, mount) || isExactMountPath(added.path, mount))
  const changes = old ? old.replace(added) : server.add({ arguments: {}, mounts: [added] })
  return changes.length === 0 || added.path === '/'
    ? []
    : [{ title: `Mount ${added.path} from the node`, changes, outer: onNodes(server, [added]) }]
}

/**
 * Returns a fix that replaces a log file's mount with a mount of its folder. If the folder is already mounted, it only
 * removes the file's mount.
 */
export function replaceLogFileMountFixes(server: ApiServer, file: Mount, folder: NewMount): FixPlan[] {
  if (!server.mounts.some(mount => isExactMountPath(folder.path, mount)))
    return mountFromNodeFixes(server, folder, file.mountPath)
  const changes = file.remove()
  return changes.length === 0 ? [] : [{ title: `Remove the mount of ${file.mountPath}`, preferred: true, changes }]
}

/** Returns a fix that changes a flag's value. Supports only the form "--name=value". */
export function setFlagFixes(server: ApiServer, { name, path }: GivenFlag, value: string): FixPlan[] {
  const change = server.arguments.find(word => word.path === path && word.text.includes('='))?.withValue(value)
  return change ? [{ title: `Set --${name} to ${value}`, changes: [change] }] : []
}

export function unquoteFlagFixes(server: ApiServer, flag: GivenFlag): FixPlan[] {
  const [, path] = /^["'“‘](.+)["'”’]$/.exec(flag.text) ?? []
  return path === undefined || hasPlaceholder(path) ? [] : setFlagFixes(server, flag, path)
}
