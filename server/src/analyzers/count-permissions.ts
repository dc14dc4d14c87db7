import type { GrantedRule } from '../api/request.ts'

/** One permission is one verb on one resource, object or URL. */
export const countPermissions = ({
  verbs = [],
  apiGroups = [],
  resources = [],
  resourceNames = [],
  nonResourceURLs = [],
}: GrantedRule) =>
  verbs.length * (apiGroups.length * resources.length * (resourceNames.length || 1) + nonResourceURLs.length)
