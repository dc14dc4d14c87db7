import type { ApiRequest } from '../../api/request.ts'
import { urlVerbs } from '../../kubernetes/well-known.ts'
import { formatResource } from '../../request/line/format-request.ts'
import { LINE_VERBS } from '../../request/line/verb-line.ts'
import type { FieldId } from '../../request/request-fields.ts'
import type { RequestValue } from '../contract/editing.ts'

/** The lists that the rules of roles and of audit policies have in common. */
interface RuleLists {
  verbs: readonly string[]
  groups: readonly { group: string; resources: readonly string[]; resourceNames: readonly string[] }[]
  urls: readonly string[]
}

/** Lists the verbs, resources or object names in a rule, without wildcards. `detail` says where the rule is. */
export function listRuleValues(field: FieldId, request: ApiRequest, rule: RuleLists, detail: string): RequestValue[] {
  return listRuleTexts(field, request, rule)
    .filter(text => text !== '' && !text.includes('*'))
    .map(text => ({ text, detail }))
}

function listRuleTexts(field: FieldId, request: ApiRequest, { verbs, groups, urls }: RuleLists): readonly string[] {
  if (field === 'verb') return verbs.filter(verb => canHaveVerb(request, verb))
  if (field === 'resource') return [...groups.flatMap(listResources), ...urls.map(url => url.replace(/\*$/, ''))]
  if (field !== 'name') return []
  const isRequested = (path: string) => path.split('/')[0] === request.resource
  return groups.flatMap(({ resources, resourceNames }) => (resources.some(isRequested) ? resourceNames : []))
}

/** Whether a request line can have the verb. URLs and resources have different verbs, and a custom verb needs JSON. */
const canHaveVerb = ({ resource }: ApiRequest, verb: string): boolean => (resource ? LINE_VERBS : urlVerbs).has(verb)

const listResources = ({ group, resources }: RuleLists['groups'][number]): string[] =>
  resources.map(path => {
    const [resource = '', subresource = ''] = path.split('/')
    return formatResource({ apiGroup: group, resource, subresource })
  })
