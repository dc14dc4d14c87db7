/**
 * The library's face: what `import … from 'whichrule'` gives. The language server, the command line and the case tables
 * all use these functions. Everything is pure and synchronous; nothing throws on a user's text.
 */
export type * from './api/allow.ts'
export type * from './api/audit-policy-file.ts'
export type * from './api/bucket-permission.ts'
export type * from './api/coverage.ts'
export type * from './api/deployment.ts'
export type * from './api/diff.ts'
export type * from './api/explanation.ts'
export type * from './api/permissions.ts'
export type * from './api/problem.ts'
export type * from './api/reach.ts'
export type * from './api/request.ts'
export type * from './api/served-object.ts'
export type * from './api/text.ts'
export type * from './api/workspace.ts'
export { asServed } from './features/query/as-served.ts'
export { loadAuditPolicy } from './features/query/audit-policy-file.ts'
export { coverage } from './features/query/coverage.ts'
export { allow, check, diff, explain, openWorkspace, permissions, reach, whoMay } from './features/workspace.ts'
export { parseRequest } from './request/parse-request.ts'
export { yamlToJson } from './yaml/to-json.ts'
