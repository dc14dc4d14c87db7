import { memoizeByObject } from '../../../yaml/memoize.ts'
import { subresourceOf } from '../../access-lists/access-lists.ts'
import type { PolicyRule } from '../model.ts'
import table from './escalations.json' with { type: 'json' }

/** A permission that lets its holder gain others, which no rule lists. */
export interface Escalation {
  groups: readonly string[]
  resources: readonly string[]
  verbs: readonly string[]
  /** A rule limited by resourceNames is deliberate and not reported, except with these names, which hardly limit it. */
  names?: readonly string[]
  traits: readonly string[]
  /** What its holder can do, after "can". */
  what: string
  /** "CIS" is the CIS Kubernetes Benchmark. */
  source: string
}

type Trait =
  /** Only a ClusterRoleBinding can grant it. */
  | 'cluster'
  /** Programs other than controllers rarely need it in all namespaces. */
  | 'rare'
  /** It leads to the service accounts of a namespace. */
  | 'accounts'
  /** The default role "edit" can already do as much. */
  | 'edit'
  /** It deploys workloads, which is everyday work in one namespace. */
  | 'routine'
  /** It lifts limits that others have set for a namespace. */
  | 'isolation'

export const hasTrait = ({ traits }: Escalation, trait: Trait): boolean => traits.includes(trait)

/** The strongest comes first. */
export const ESCALATIONS: readonly Escalation[] = table

/** An escalation, with the entries of the rule that grant it. */
export interface Escalating {
  escalation: Escalation
  rule: PolicyRule
  verb: string
  resource: string
}

/** Each escalation of the rules once, the strongest first. */
export function escalatingIn(rules: readonly PolicyRule[]): Escalating[] {
  const all = rules.flatMap(escalatingInRule)
  return ESCALATIONS.flatMap(escalation => all.find(one => one.escalation === escalation) ?? [])
}

const escalatingInRule = memoizeByObject((rule: PolicyRule): Escalating[] =>
  ESCALATIONS.flatMap(escalation => {
    const { groups, resources, verbs, names = [] } = escalation
    const verb = findEntry(rule.verbs, verbs)
    if (verb === undefined || rule.partial || findEntry(rule.apiGroups, groups) === undefined) return []
    if (rule.resourceNames.length > 0 && !rule.resourceNames.some(name => names.includes(name))) return []
    const patterns = resources.flatMap(one => (one.includes('/') ? [one, `*/${subresourceOf(one)}`] : one))
    const resource = findEntry(rule.resources, patterns)
    return resource === undefined ? [] : [{ escalation, rule, verb, resource }]
  }),
)

const findEntry = (entries: readonly string[], wanted: readonly string[]): string | undefined =>
  entries.find(entry => entry === '*' || wanted.includes(entry))
