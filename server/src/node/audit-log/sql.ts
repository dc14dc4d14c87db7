import { isResourceRule, isUrlRule } from '../../analyzers/audit-policy/evaluate/conditions.ts'
import { outcomeOfAuditRule } from '../../analyzers/audit-policy/evaluate/evaluate.ts'
import {
  ANY_GROUP_SINCE,
  type AuditPolicy,
  type AuditRule,
  type GroupResources,
} from '../../analyzers/audit-policy/model/model.ts'
import type { AcceptedPolicy } from '../../features/query/coverage.ts'
import { urlPatternPrefix } from '../../kubernetes/url-patterns.ts'
import type { Minor } from '../../kubernetes/version.ts'

export const ENGINES = ['clickhouse', 'duckdb'] as const
export type Engine = (typeof ENGINES)[number]

/** The SQL syntax that differs between the database engines. */
interface Dialect {
  /** The fields of an event. Those that are missing, or all of a damaged one, are NULL or empty. */
  parsed: string
  bytes: string
  path: string
  sharesOne: string
  startsWith: string
  text(value: string): string
}

/** The characters that the terminal's output replaces, also the "[" of a workflow command. Literals have them as codes. */
const UNPRINTABLE = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]|(?<=##)\[/gu

const DIALECTS: Readonly<Record<Engine, Dialect>> = {
  clickhouse: {
    parsed: `JSONExtract(event, 'Tuple(kind String, apiVersion String, stage String, requestURI String, verb String,
      user Tuple(username String, groups Array(String)),
      objectRef Tuple(resource String, subresource String, apiGroup String, namespace String, name String))')`,
    bytes: 'length',
    path: "decodeURLComponent(substringIndex(e.requestURI, '?', 1))",
    sharesOne: 'hasAny',
    startsWith: 'startsWith',
    text: value =>
      `'${value.replace(/['\\]/g, '\\$&').replace(UNPRINTABLE, char => Buffer.from(char).toString('hex').replace(/../g, '\\x$&'))}'`,
  },
  duckdb: {
    parsed: `json_transform(TRY_CAST(event AS JSON), '{"kind": "VARCHAR", "apiVersion": "VARCHAR", "stage": "VARCHAR",
      "requestURI": "VARCHAR", "verb": "VARCHAR", "user": {"username": "VARCHAR", "groups": ["VARCHAR"]},
      "objectRef": {"resource": "VARCHAR", "subresource": "VARCHAR", "apiGroup": "VARCHAR", "namespace": "VARCHAR",
      "name": "VARCHAR"}}')`,
    bytes: 'strlen',
    // url_decode fails if the result is not UTF-8. Such a path is compared as it was sent.
    path: "coalesce(try(url_decode(split_part(e.requestURI, '?', 1))), split_part(e.requestURI, '?', 1))",
    sharesOne: 'list_has_any',
    startsWith: 'starts_with',
    text: value =>
      `'${value.replaceAll("'", "''").replace(UNPRINTABLE, char => `' || chr(${char.codePointAt(0)}) || '`)}'`,
  },
}

/** Builds a SQL query that assigns each audit event to its rule, and totals the events like `createLogTally`. */
export function buildAuditLogQuery(engine: Engine, { policy, version }: AcceptedPolicy): string {
  const dialect = DIALECTS[engine]
  const rules = policy.rules.map(rule => `WHEN ${conditionOf(rule, version, dialect)} THEN ${rule.index + 1}`)
  const levels = policy.rules.map(rule => `WHEN ${rule.index + 1} THEN ${levelOf(policy, rule, dialect)}`)
  return `-- Each row of the table audit_log has an audit event in its column "event", as JSON text.
-- Rules are counted from 1. Events that no rule matches have rule 0.
WITH parsed AS (
  SELECT ${dialect.parsed} AS e, ${dialect.bytes}(event) + 1 AS size FROM audit_log
), requests AS (
  SELECT size, e.stage AS stage, e.verb AS verb, e."user".groups AS user_groups,
    CASE WHEN coalesce(e."user".username, '') <> '' OR length(e."user".groups) > 0 THEN coalesce(e."user".username, '') END AS user_name,
    coalesce(e.objectRef.resource, '') AS resource, coalesce(e.objectRef.subresource, '') AS subresource,
    coalesce(e.objectRef.apiGroup, '') AS api_group,
    -- A namespace that is only in the body makes no difference.
    CASE WHEN e.requestURI LIKE '/api%/%' AND e.requestURI NOT LIKE '%/namespaces/%' THEN '' ELSE coalesce(e.objectRef.namespace, '') END AS namespace,
    CASE WHEN subresource = '' THEN resource ELSE resource || '/' || subresource END AS target,
    -- Names that are only in the body make no difference.
    CASE WHEN verb IN ('create', 'deletecollection') AND subresource = '' THEN '' ELSE coalesce(e.objectRef.name, '') END AS name,
    ${dialect.path} AS path
  FROM parsed WHERE e.kind = 'Event' AND e.apiVersion LIKE 'audit.k8s.io/%'
), decided AS (
  SELECT size, stage, CASE
    ${[...rules, 'ELSE 0'].join('\n    ')}
  END AS rule FROM requests
)
SELECT rule, CASE rule
    ${[...levels, "ELSE 'not logged'"].join('\n    ')}
  END AS level, count(*) AS events, sum(size) AS bytes
FROM decided GROUP BY rule, level ORDER BY bytes DESC;
`
}

/** Returns the SQL expression for a rule's level, with the same labels as the table of --log. */
function levelOf(policy: AuditPolicy, rule: AuditRule, { text }: Dialect): string {
  const { level, omitStages } = outcomeOfAuditRule(policy, rule)
  if (level === 'None') return text('not logged')
  if (omitStages.length === 0) return text(level)
  return `CASE WHEN ${sqlIn('stage', omitStages, text)} THEN 'stage omitted' ELSE ${text(level)} END`
}

/** Translates a rule to a SQL condition. Mirrors audit-policy/evaluate/conditions.ts. */
function conditionOf(rule: AuditRule, version: Minor, dialect: Dialect): string {
  const { text: quoteString, sharesOne: arraysOverlapFunction } = dialect
  const conditions = [
    ...sqlIn('user_name', rule.users, quoteString),
    ...(rule.userGroups.length > 0
      ? [`${arraysOverlapFunction}(user_groups, [${rule.userGroups.map(quoteString).join(', ')}])`]
      : []),
    ...sqlIn('verb', rule.verbs, quoteString),
    ...(isResourceRule(rule) ? ["resource <> ''"] : []),
    ...sqlIn('namespace', rule.namespaces, quoteString),
    ...(rule.resources.length > 0
      ? [anyOf(rule.resources.map(entry => entryCondition(entry, version, quoteString)))]
      : []),
    ...(isUrlRule(rule) ? ["resource = ''", anyOf(rule.nonResourceURLs.map(url => urlCondition(url, dialect)))] : []),
  ]
  return conditions.join(' AND ') || 'true'
}

const sqlIn = (column: string, values: readonly string[], text: Dialect['text']): string[] =>
  values.length === 0 ? [] : [`${column} IN (${values.map(text).join(', ')})`]

const anyOf = (conditions: readonly string[]): string => `(${conditions.join(' OR ')})`

function entryCondition({ group, resources, resourceNames }: GroupResources, version: Minor, text: Dialect['text']) {
  const conditions = [
    ...(group === '*' && version >= ANY_GROUP_SINCE ? [] : [`api_group = ${text(group)}`]),
    ...(resources.length === 0 ? [] : sqlIn('name', resourceNames, text)),
    ...(resources.length === 0 || resources.includes('*') ? [] : [resourcesCondition(resources, text)]),
  ]
  return conditions.join(' AND ') || 'true'
}

function resourcesCondition(patterns: readonly string[], text: Dialect['text']): string {
  const subresources = patterns.filter(pattern => /^\*\/./.test(pattern)).map(pattern => pattern.slice(2))
  const resources = patterns.filter(pattern => pattern.endsWith('/*')).map(pattern => pattern.slice(0, -2))
  return anyOf([
    ...sqlIn('target', patterns, text),
    ...sqlIn('subresource', subresources, text),
    ...sqlIn('resource', resources, text),
  ])
}

function urlCondition(url: string, { text, startsWith }: Dialect): string {
  const prefix = urlPatternPrefix(url)
  return prefix === undefined ? `path = ${text(url)}` : `${startsWith}(path, ${text(prefix)})`
}
