import type { FieldErrorType } from '../../../api/problem.ts'
import { goJson, goQuote, goStrings } from '../../../kubernetes/go-text.ts'
import { dns1123SubdomainProblem } from '../../../kubernetes/names.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import { atKey, atValue, type Path, type Place } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { LEVELS, STAGES } from '../model/levels.ts'
import type { AuditPolicy, AuditRule, GroupResources } from '../model/model.ts'

/** The checks of k8s.io/apiserver/pkg/apis/audit/validation/validation.go, each with the values that it checks. */
export type AuditPolicyFault =
  | { fault: 'level-missing'; rule: AuditRule }
  | { fault: 'level-unknown'; level: string }
  | { fault: 'stage-unknown'; stage: string; stages: readonly string[]; index: number }
  | { fault: 'url-without-slash'; url: string }
  | { fault: 'url-star-inside'; url: string; rule: AuditRule; index: number }
  | { fault: 'group-invalid'; group: string; rule: AuditRule; entry: GroupResources }
  | { fault: 'names-without-resources'; entry: GroupResources }
  | { fault: 'urls-with-resources'; rule: AuditRule }

const NONE: AuditPolicyError[] = []

/** One error with the place of its cause; `path` and `message` are exactly those of kube-apiserver. */
export type AuditPolicyError = AuditPolicyFault & { path: string; type: FieldErrorType; message: string; at: Place }

/**
 * Returns the validation errors in kube-apiserver's order: the policy's omitStages, then each rule's level, URLs,
 * resources, omitStages, and URLs mixed with resources.
 */
export function validateAuditPolicy(policy: AuditPolicy, version: Minor): AuditPolicyError[] {
  return [
    ...stageErrors(policy.omitStages, 'omitStages', policy),
    ...policy.rules.flatMap(rule => ruleErrors(rule, version)),
  ]
}

function ruleErrors(rule: AuditRule, version: Minor): AuditPolicyError[] {
  const path = `rules[${rule.index}]`
  return [
    ...levelErrors(rule, path),
    ...rule.nonResourceURLs.flatMap((url, i) => urlErrors(rule, url, i)),
    ...rule.resources.flatMap(entry => entryErrors(rule, entry, `${path}.resources`, version)),
    ...stageErrors(rule.omitStages, `${path}.omitStages`, rule),
    ...mixErrors(rule, path, version),
  ]
}

function levelErrors(rule: AuditRule, path: string): AuditPolicyError[] {
  const { level } = rule
  if (!rule.levelKnown || LEVELS.some(known => known === level)) return NONE
  const at = atValue([...rule.path, 'level'])
  if (level === '') {
    return [{ fault: 'level-missing', rule, path: `${path}.level`, type: 'Required', message: 'Required value', at }]
  }
  const supported = LEVELS.map(known => `"${known}"`).join(', ')
  const message = `Unsupported value: ${goQuote(level)}: supported values: ${supported}`
  return [{ fault: 'level-unknown', level, path: `${path}.level`, type: 'NotSupported', message, at }]
}

function urlErrors(rule: AuditRule, url: string, index: number): AuditPolicyError[] {
  if (url === '*' || hasPlaceholder(url)) return NONE
  const hasInnerWildcard = url.slice(0, -1).includes('*')
  if (url.startsWith('/') && !hasInnerWildcard) return NONE
  const path = `rules[${rule.index}].nonResourceURLs[${index}]`
  const at = atValue([...rule.path, 'nonResourceURLs', index])
  const errors: AuditPolicyError[] = []
  if (!url.startsWith('/')) {
    const message = `Invalid value: ${goQuote(url)}: non-resource URL rules must begin with a '/' character`
    errors.push({ fault: 'url-without-slash', url, path, type: 'Invalid', message, at })
  }
  if (hasInnerWildcard) {
    const message = `Invalid value: ${goQuote(url)}: non-resource URL wildcards '*' must be the final character of the rule`
    errors.push({ fault: 'url-star-inside', url, rule, index, path, type: 'Invalid', message, at })
  }
  return errors
}

function entryErrors(rule: AuditRule, entry: GroupResources, path: string, version: Minor): AuditPolicyError[] {
  const errors: AuditPolicyError[] = []
  const { group } = entry
  const anyGroup = group === '*' && version >= 36
  if (group !== '' && !anyGroup && !hasPlaceholder(group)) {
    for (const problem of dns1123SubdomainProblem(group)) {
      const message = `Invalid value: ${goQuote(group)}: ${problem}`
      const at = atValue([...entry.path, 'group'])
      errors.push({ fault: 'group-invalid', group, rule, entry, path: `${path}.group`, type: 'Invalid', message, at })
    }
  }
  if (entry.resourceNames.length > 0 && entry.resources.length === 0 && entry.resourcesKnown) {
    const message = `Invalid value: ${goList(entry.resourceNames, version)}: using resourceNames requires at least one resource`
    const at = atKey([...entry.path, 'resourceNames'])
    errors.push({
      fault: 'names-without-resources',
      entry,
      path: `${path}.resourceNames`,
      type: 'Invalid',
      message,
      at,
    })
  }
  return errors
}

function stageErrors(stages: readonly string[], path: string, owner: { path: Path }): AuditPolicyError[] {
  return stages.flatMap((stage, i): AuditPolicyError[] => {
    if (hasPlaceholder(stage) || STAGES.some(known => known === stage)) return []
    const message = `Invalid value: ${goQuote(stage)}: allowed stages are ${STAGES.join(',')}`
    const at = atValue([...owner.path, 'omitStages', i])
    return [{ fault: 'stage-unknown', stage, stages, index: i, path: `${path}[${i}]`, type: 'Invalid', message, at }]
  })
}

function mixErrors(rule: AuditRule, path: string, version: Minor): AuditPolicyError[] {
  if (rule.nonResourceURLs.length === 0 || (rule.resources.length === 0 && rule.namespaces.length === 0)) return NONE
  const list = goList(rule.nonResourceURLs, version)
  const message = `Invalid value: ${list}: rules cannot apply to both regular resources and non-resource URLs`
  const at = atKey([...rule.path, 'nonResourceURLs'])
  return [{ fault: 'urls-with-resources', rule, path: `${path}.nonResourceURLs`, type: 'Invalid', message, at }]
}

/** field.Error writes lists as JSON in 1.34 and later, and in Go syntax before. */
const goList = (values: readonly string[], version: Minor): string =>
  version >= 34 ? goJson(values) : goStrings(values)
