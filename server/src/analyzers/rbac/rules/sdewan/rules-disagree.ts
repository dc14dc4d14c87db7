import type { Change, FixPlan } from '../../../../yaml/change.ts'
import { atValue } from '../../../../yaml/path.ts'
import { defineCheck, defineRule } from '../../../contract/rule.ts'
import { joinShortList, quoteValue, unquoted } from '../../../shared/quoting.ts'
import type { RbacContext } from '../../analysis/rbac-context.ts'
import {
  type BucketContext,
  bucketAnnotationOfRole,
  createBucketContext,
  hasLabelPermission,
} from '../../analysis/sdewan/bucket-context.ts'
import { addBucketEntry, atEntryKey, editAnnotationJson, jsonTextAt } from '../../analysis/sdewan/json-edits.ts'
import { type PolicyRule, ruleItemPath } from '../../model/model.ts'
import type { Annotation } from '../../model/sdewan/annotation.ts'
import { resourcesMatchingKeys, suggestBucketKeys } from '../../model/sdewan/keys.ts'
import { type BucketNames, bucketResources } from '../../model/sdewan/names.ts'
import {
  findGuardedResourceUses,
  grantsWrites,
  guardedResourcesOfRole,
  READ_VERBS,
  ruleHasGuardedGroup,
} from '../../model/sdewan/own-resources.ts'
import { SDEWAN_BACKGROUND } from './background.ts'
import { GOOD_ROLE, guardedRoleExample } from './examples.ts'

const resourceWithoutKey = defineCheck<RbacContext>()({
  messages: {
    found:
      'RBAC allows writing {resource}, but the webhook denies labeled objects unless another role allows them: no key of this annotation matches.',
  },
  check(_, { report, memo }) {
    const bucket = memo(createBucketContext)
    const annotation = bucketAnnotationOfRole(bucket)
    const { role, names } = bucket
    if (annotation?.state !== 'read' || annotation.entries.length === 0 || !role || role.incomplete) return
    const handledResources = new Set([...bucket.entries.flatMap(({ matched }) => matched), ...suggestedKeys(bucket)])
    const rules = role.rules.filter(rule => ruleHasGuardedGroup(rule, names) && grantsWrites(rule))
    for (const { rule, index, resource } of findGuardedResourceUses(rules, names)) {
      if (handledResources.has(resource) || !names.resources.includes(resource)) continue
      handledResources.add(resource)
      const fixes = addEntryFix(bucket, annotation, resource)
      report('found', atValue(ruleItemPath(rule, 'resources', index)), { resource }, { fixes })
    }
  },
})

/**
 * Returns the fix that adds a key for the resource, with the values that all other keys share. There is no fix if their
 * values differ or contain a wildcard, which may not be meant for this resource.
 */
function addEntryFix({ entries }: BucketContext, annotation: Annotation, resource: string): FixPlan[] {
  const [first, ...others] = entries.map(({ entry }) => entry)
  if (!first?.list || first.values.some(({ pattern }) => pattern === undefined || /[*?]/.test(pattern))) return []
  const patterns = JSON.stringify(first.values.map(({ pattern }) => pattern))
  if (others.some(({ values }) => JSON.stringify(values.map(({ pattern }) => pattern)) !== patterns)) return []
  const edits = addBucketEntry(annotation, resource, jsonTextAt(annotation, first.list))
  return [{ title: `Add ${resource} to the annotation`, changes: editAnnotationJson(annotation, edits) }]
}

/**
 * Returns the resources that misspelled or empty keys are meant for. Other rules report these keys, so the resources
 * are not reported again.
 */
function suggestedKeys({ entries, names }: BucketContext): string[] {
  const keys = entries.flatMap(({ entry }) => suggestBucketKeys(entry.key, names))
  const empty = entries.filter(({ entry }) => entry.values.length === 0).map(({ entry }) => entry.key)
  return resourcesMatchingKeys([...keys, ...empty], names)
}

const keyWithoutRule = defineCheck<RbacContext>()({
  severity: 'hint',
  messages: {
    found: "This entry has no effect unless another role allows writing {key}: this role's rules do not.",
  },
  check(_, { report, memo }) {
    const bucket = memo(createBucketContext)
    const annotation = bucketAnnotationOfRole(bucket)
    const { role, names, namedResources } = bucket
    if (!annotation || !role || role.incomplete) return
    const written = guardedResourcesOfRole(role, names, rule => ruleHasGuardedGroup(rule, names) && grantsWrites(rule))
    // A role without any such rule exists only for its annotation.
    if (written.size === 0) return
    for (const { entry, matched } of bucket.entries) {
      if (matched.length === 0 || matched.some(resource => written.has(resource) || namedResources.has(resource)))
        continue
      report('found', atEntryKey(annotation, entry), { key: quoteValue(entry.key) })
    }
  },
})

const coreGroup = defineCheck<RbacContext>()({
  severity: 'warning',
  messages: {
    found: 'This rule grants nothing: {resource} is not in the core group (""). Use {group}.',
  },
  check(_, { report, memo }) {
    const bucket = memo(createBucketContext)
    if (!hasLabelPermission(bucket)) return
    for (const { rule, index, resource } of coreGroupRules(bucket)) {
      const fixes = coreGroupFixes(rule, index, bucket.names)
      report(
        'found',
        atValue(ruleItemPath(rule, 'apiGroups', index)),
        { resource, group: bucket.names.group },
        { fixes },
      )
    }
  },
})

/** Rules that list guarded resources in the core group, with the first of these; `index` is the index of "" in apiGroups. */
function coreGroupRules({ role, names }: BucketContext): { rule: PolicyRule; index: number; resource: string }[] {
  return (role?.rules ?? []).flatMap(rule => {
    const index = rule.apiGroups.indexOf('')
    const [named] = findGuardedResourceUses([rule], names)
    return index < 0 || !named || ruleHasGuardedGroup(rule, names) || rule.incomplete
      ? []
      : [{ rule, index, resource: named.resource }]
  })
}

/** Replaces the core group, or adds the group if the rule also has core resources. */
function coreGroupFixes(rule: PolicyRule, index: number, names: BucketNames): FixPlan[] {
  const { group } = names
  const path = ruleItemPath(rule, 'apiGroups', index)
  const isOwn = rule.resources.every(resource => bucketResources(names).includes(resource))
  const change: Change = isOwn
    ? { op: 'set', path, value: group }
    : { op: 'append', path: path.slice(0, -1), value: group, index: index + 1 }
  return [{ title: isOwn ? `Change to ${group}` : `Add ${group}`, preferred: isOwn, changes: [change] }]
}

const patchMissing = defineCheck<RbacContext>()({
  severity: 'hint',
  messages: {
    found: 'kubectl apply is denied for {resource}: it needs patch, which update does not include.',
  },
  check(_, { report, memo }) {
    const bucket = memo(createBucketContext)
    const { role, names } = bucket
    if (!role || role.incomplete || !hasLabelPermission(bucket)) return
    const rules = role.rules.filter(rule => ruleHasGuardedGroup(rule, names))
    const patched = rules.filter(({ verbs }) => verbs.includes('patch') || verbs.includes('*'))
    const known = new Set(patched.flatMap(({ resources }) => resources))
    for (const rule of rules) {
      const index = rule.verbs.indexOf('update')
      const resource = findGuardedResourceUses([rule], names).find(
        named => !known.has(named.resource) && !known.has('*'),
      )?.resource
      if (index < 0 || resource === undefined || patched.includes(rule)) continue
      const at = ruleItemPath(rule, 'verbs', index)
      const changes = [{ op: 'append' as const, path: at.slice(0, -1), value: 'patch', index: index + 1 }]
      report('found', atValue(at), { resource }, { fixes: [{ title: 'Add patch', changes }] })
    }
  },
})

const readOnly = defineCheck<RbacContext>()({
  messages: {
    found: 'This rule can read objects of every bucket: the annotation does not restrict reads ({verbs}).',
  },
  check(_, { report, memo }) {
    const bucket = memo(createBucketContext)
    const annotation = bucketAnnotationOfRole(bucket)
    const { role, names } = bucket
    if (!annotation || !role || role.incomplete) return
    const written = guardedResourcesOfRole(role, names, rule => ruleHasGuardedGroup(rule, names) && grantsWrites(rule))
    const permitted = new Set(bucket.entries.flatMap(({ matched }) => matched))
    for (const rule of role.rules) {
      if (!ruleHasGuardedGroup(rule, names)) continue
      const index = rule.verbs.findIndex(verb => READ_VERBS.includes(verb))
      const isRead = rule.resources.some(resource => permitted.has(resource) && !written.has(resource))
      if (index < 0 || grantsWrites(rule) || !isRead) continue
      report('found', atValue(ruleItemPath(rule, 'verbs', index)), {
        verbs: joinShortList(rule.verbs, 'and', unquoted),
      })
    }
  },
})

export default defineRule<RbacContext>()({
  id: 'sdewan/rules-disagree',
  severity: 'information',
  docs: {
    finds: 'A role whose rules and SD-EWAN permission annotation do not allow the same writes.',
    why: [
      SDEWAN_BACKGROUND,
      "A write must pass two checks: RBAC checks the role's rules, and then the webhook checks the annotation. If a resource is only in the rules, the webhook denies writes to its labeled objects. If a resource is only in the annotation, RBAC denies the writes. In both cases, another role of the user can still supply the missing permission.",
      'Whichrule also reports three related mistakes. The first is a rule that lists an SD-EWAN resource in the core API group. The second is a rule with update but without patch, which kubectl apply needs. The third is an annotation for a resource that the role can only read, because the webhook never restricts reads.',
    ].join('\n\n'),
    exceptions: [
      'A resource is only missing from the annotation because its key is misspelled. The rule sdewan/key-matches-nothing reports the key instead.',
      'The role has no rule for any guarded resource. Such a role may exist only for its annotation, while another role grants the writes.',
    ],
    fixes:
      'The quick fix corrects the API group, adds the verb patch, or adds the missing resource to the annotation. It only adds a resource if all other resources in the annotation have the same list of buckets.',
    bad: guardedRoleExample(`'{"mwan3rules": ["app-intent"], "firewallrules": ["app-intent"]}'`, {
      verbs: '[create, update]',
    }),
    good: GOOD_ROLE,
  },
  checks: [resourceWithoutKey, keyWithoutRule, coreGroup, patchMissing, readOnly],
})
