/** The label of Pod Security Admission on a Namespace. */
export const ENFORCED_LEVEL = 'pod-security.kubernetes.io/enforce'

export const forbidsPrivilegedPods = (level = ''): boolean => ['baseline', 'restricted'].includes(level)
