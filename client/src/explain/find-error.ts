/**
 * These patterns find error messages to underline as links. They do not parse the error: the language server parses the
 * whole line after the user follows the link. In logs, the quotes of a 403 error are escaped.
 */
const FORBIDDEN = /\bUser \S+(?: \S+){0,4}? cannot \S+ .{1,500}?(?:in the namespace \S+|at the cluster scope)/
const FORBIDDEN_PATH = /\bUser \S+ cannot \S+ path \S+/
const ESCALATION = /\bis attempting to grant RBAC permissions not currently held:.*\{.*\}/
const DROPPED_FLOW =
  /(?<!\S)\S+(?: \(\S+\))? (?:->|<>) \S+:\d+\b.{1,500}?\b(?:Policy denied(?: by denylist)? DROPPED|DENIED)\b/
const DROPPED_FLOW_IN_JSON = /"drop_reason_desc": ?"POLICY_DEN\w+"(?=.*\}\s*$)/

/** The part of a terminal's line that is a 403 error, or a flow that a policy dropped. */
export function findError(line: string): { startIndex: number; length: number } | undefined {
  for (const pattern of [FORBIDDEN, FORBIDDEN_PATH, ESCALATION, DROPPED_FLOW, DROPPED_FLOW_IN_JSON]) {
    const match = pattern.exec(line)
    if (match) return { startIndex: match.index, length: match[0].length }
  }
  return undefined
}
