import { hasHole } from '../../../yaml/hole.ts'
import { atValue } from '../../../yaml/path.ts'
import { roleExample, ruleExample } from '../../access-lists/examples.ts'
import { defineRule } from '../../rule.ts'
import { coversResource, grantsPromised, promisedBy } from '../advice/promised-subresources.ts'
import { certainRules, resourceRules } from '../advice/resource-rules.ts'
import { isRole, type PolicyRule } from '../model.ts'
import type { RbacContext } from '../rbac-context.ts'

export default defineRule<RbacContext>()({
  id: 'rbac/subresource-not-covered',
  severity: 'hint',
  docs: {
    finds: 'A role that seems to lack a subresource: its name mentions logs, exec or scaling.',
    why: 'A resource does not include its subresources: permission to get pods does not include their logs, and permission to update a custom resource does not include its status. List each subresource.',
    ignores: 'Roles without such a sign, because usually only the resource is intended.',
    fixes: 'Adds the subresource. This grants more, so it is not applied automatically.',
    bad: roleExample([ruleExample('[""]', '[pods]', '[get, list]')], { name: 'pod-log-reader' }),
    good: roleExample([ruleExample('[""]', '[pods, pods/log]', '[get, list]')], { name: 'pod-log-reader' }),
  },
  messages: {
    fits: 'This role\'s name suggests access to {subresource}, which "{resource}" does not include. Add {subresource}.',
    other:
      'This role\'s name suggests access to {subresource}, which "{resource}" does not include. Add a rule with {verb}.',
  },
  check(review, { report }) {
    const { model } = review
    if (!isRole(model) || model.partial || hasHole(model.metadata.name)) return
    for (const promise of promisedBy(model.metadata.name)) {
      if (certainRules(review).some(({ rule }) => grantsPromised(rule, promise))) continue
      const rule = resourceRules(review).find(found => coversResource(found.rule, promise))?.rule
      if (!rule) continue
      const { resource, verb } = promise
      const subresource = `${resource}/${promise.subresource}`
      const at = atValue([...rule.path, 'resources', rule.resources.indexOf(resource)])
      const fits = rule.verbs.includes(verb) && rule.resourceNames.length === 0
      report(
        fits ? 'fits' : 'other',
        at,
        { resource, subresource, verb },
        { fixes: fits ? add(rule, subresource) : [] },
      )
    }
  },
})

const add = ({ path }: PolicyRule, value: string) => [
  { title: `Add ${value}`, changes: [{ op: 'append' as const, path: [...path, 'resources'], value }] },
]
