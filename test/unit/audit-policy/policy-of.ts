import type { AuditPolicy, AuditRule, GroupResources } from '../../../server/src/analyzers/audit-policy/model/model.ts'

type Literal<T> = Partial<Omit<T, 'index' | 'path' | 'incomplete'>>

export interface RuleLiteral extends Literal<Omit<AuditRule, 'resources'>> {
  resources?: Literal<GroupResources>[]
  incomplete?: boolean
}

export interface PolicyLiteral {
  omitStages?: string[]
  omitManagedFields?: boolean
  incomplete?: boolean
  rules: RuleLiteral[]
}

/** A policy as the reader would return it, from its essential parts. */
export function policyOf(literal: PolicyLiteral): AuditPolicy {
  return {
    path: [],
    document: 0,
    kindGiven: true,
    kindLeftOut: false,
    isPart: false,
    omitStages: literal.omitStages ?? [],
    omitManagedFields: literal.omitManagedFields,
    rules: literal.rules.map(ruleOf),
    incomplete: literal.incomplete ?? false,
  }
}

export function ruleOf(literal: RuleLiteral, index = 0): AuditRule {
  const path = ['rules', index]
  return {
    level: 'Metadata',
    levelKnown: true,
    users: [],
    userGroups: [],
    verbs: [],
    namespaces: [],
    nonResourceURLs: [],
    omitStages: [],
    omitManagedFields: undefined,
    incomplete: false,
    ...literal,
    index,
    path,
    resources: (literal.resources ?? []).map((entry, number) => entryOf(entry, [...path, 'resources', number])),
  }
}

const entryOf = (literal: Literal<GroupResources>, path: AuditRule['path']): GroupResources => ({
  group: '',
  groupGiven: literal.group !== undefined,
  empty: Object.keys(literal).length === 0,
  resources: [],
  resourcesKnown: true,
  resourceNames: [],
  ...literal,
  path,
})
