import type { FixPlan } from '../../yaml/change.ts'
import type { ApiServer, NewMount } from './model.ts'
import type { GivenFlag } from './read-flags.ts'
import { isMountedItself } from './review.ts'

export const POLICY_PATH = '/etc/kubernetes/audit/policy.yaml'
export const LOG_PATH = '/var/log/kubernetes/audit/audit.log'

/** Log files of at most 1.1 GB, from the last 30 days. */
const LOG_ARGUMENTS = {
  'audit-log-path': LOG_PATH,
  'audit-log-maxage': '30',
  'audit-log-maxbackup': '10',
  'audit-log-maxsize': '100',
}

/** The policy alone, because the node has the file before the pod starts. */
export const policyMount = (path: string): NewMount => ({ name: 'audit-policy', path, type: 'File', readOnly: true })

/** The folder, because log files are renamed in it. */
export const logMount = (path: string): NewMount => ({
  name: 'audit-logs',
  path: path.slice(0, path.lastIndexOf('/')) || '/',
  type: 'DirectoryOrCreate',
  readOnly: false,
})

export const addPolicy = (server: ApiServer): FixPlan => ({
  title: `Use the audit policy ${POLICY_PATH}`,
  changes: server.add({ arguments: { 'audit-policy-file': POLICY_PATH }, mounts: [policyMount(POLICY_PATH)] }),
})

export const addLog = (server: ApiServer): FixPlan => ({
  title: `Write the audit log to ${LOG_PATH}`,
  changes: server.add({ arguments: LOG_ARGUMENTS, mounts: [logMount(LOG_PATH)] }),
})

export const setUp = (server: ApiServer): FixPlan => ({
  title: 'Set up audit logging',
  changes: server.add({
    arguments: { 'audit-policy-file': POLICY_PATH, ...LOG_ARGUMENTS },
    mounts: [policyMount(POLICY_PATH), logMount(LOG_PATH)],
  }),
})

/** Mounts a path of the node: instead of the mount that is exactly at `file` or at that path, or else in addition. */
export function mountFromNode(server: ApiServer, added: NewMount, file = added.path): FixPlan {
  const old = server.mounts.find(one => isMountedItself(file, one) || isMountedItself(added.path, one))
  const changes = old ? old.replace(added) : server.add({ arguments: {}, mounts: [added] })
  return { title: `Mount ${added.path} from the node`, changes }
}

/** Gives a flag another value. There is no fix if the value is a word of its own. */
export function setFlag(server: ApiServer, { name, path }: GivenFlag, value: string): FixPlan[] {
  const change = server.arguments.find(word => word.path === path && word.text.includes('='))?.withValue(value)
  return change ? [{ title: `Set --${name} to ${value}`, changes: [change] }] : []
}
