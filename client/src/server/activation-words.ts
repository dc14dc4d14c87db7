/** The three base64 encodings of "audit.k8s.io". The encoding depends on the string's byte offset, modulo 3. */
const IN_BASE64 = ['YXVkaXQuazhzLmlv', 'F1ZGl0Lms4cy5pb', 'hdWRpdC5rOHMuaW']

/** Words of the kinds, and of the objects that contain audit policies whose header may be missing. */
const WORDS = [
  'audit.k8s.io',
  'NetworkPolicy',
  'rbac.authorization.k8s.io',
  'apiGroups',
  'roleRef',
  'ServiceAccount',
  'batch.sdewan.akraino.org',
  'CSIDriver',
  'ClusterAuditPolicy',
  'KubeAuditPolicyConfig',
  'auditPolicy',
  'audit_log',
  'kube-apiserver',
  'ClusterConfiguration',
  'KubeadmControlPlane',
  // The kubeconfig of an audit webhook.
  'clusters:',
  ...IN_BASE64,
]

/** A rule's level, in a policy whose header is missing or misspelled. */
const LEVEL = /\blevel["']?[ \t]*:[ \t]*["']?(?:None|Metadata|Request)/i

/** Matches a last document that only has an apiVersion line. The server has to start then, to complete the value. */
const ONLY_API_VERSION = /(?:^|\n---[^\n]*\n)(?:[ \t]*(?:#[^\n]*)?\n)*apiVersion:[^\r\n]*[\r\n]*$/

/**
 * Whether a file may contain a supported object, or belongs to a chart, or is a configuration file. The check is fast and rather too broad
 * than too narrow, because it only decides whether the server starts.
 */
export const shouldStartServer = (path: string, text: string): boolean =>
  /\/(?:\.whichrule|values|Chart)\.yaml$/.test(path) ||
  text.includes('.Values.') ||
  WORDS.some(word => text.includes(word)) ||
  LEVEL.test(text) ||
  ONLY_API_VERSION.test(text)
