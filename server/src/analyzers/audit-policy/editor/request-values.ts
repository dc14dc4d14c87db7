import { DEFAULT_USER } from '../../../request/model/user.ts'
import { formatWho } from '../../../request/request-fields.ts'
import { listRuleValues } from '../../access-lists/request-values.ts'
import type { Editing, RequestValue } from '../../contract/editing.ts'
import type { AuditRule } from '../model/model.ts'
import { auditPolicyOfObject } from './policy-of.ts'

const FAILED_AUTHENTICATION: RequestValue = { text: formatWho(undefined), label: 'Failed authentication' }

/** Lists what the rules of the open policy name for a field. */
export const listAuditRequestValues: Editing['requestValues'] = ({ field, request, object }) => {
  if (!object || !('verb' in request)) return []
  const values = auditPolicyOfObject(object).rules.flatMap(rule => {
    const detail = `rule ${rule.index + 1}`
    if (field === 'who') return listUsers(rule).map(text => ({ text, detail }))
    if (field === 'namespace') return rule.namespaces.filter(text => text !== '').map(text => ({ text, detail }))
    const lists = { verbs: rule.verbs, groups: rule.resources, urls: rule.nonResourceURLs }
    return listRuleValues(field, request, lists, detail)
  })
  return field === 'who' ? [...values, FAILED_AUTHENTICATION] : values
}

const listUsers = ({ users, userGroups }: AuditRule): string[] => [
  ...users.map(user => formatWho(user)),
  ...userGroups.map(group => formatWho(DEFAULT_USER, [group])),
]
