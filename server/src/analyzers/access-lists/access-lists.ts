/**
 * A common model for the lists that both audit policies and roles have: API groups, resources, verbs, URLs and users.
 * Each analyzer's `lists.ts` adapts its objects to this model, so that the checks (`checks/`) and hovers (`editor/`)
 * are shared.
 */
import type { GroupResource } from '../../kubernetes/resource-table.ts'
import type { Minor } from '../../kubernetes/version.ts'
import type { FixPlan } from '../../yaml/change.ts'
import type { Path } from '../../yaml/path.ts'
import { type Check, type CheckDefinition, createRuleMemo, defineCheck, type Memo } from '../contract/rule.ts'
import type { IdentityList, Suggestion } from './identities.ts'

/**
 * The lists of API groups and resources in an audit policy or a role, in the same form for both. The checks in `checks/`
 * only know this form, so the same mistake has the same message and fix.
 */
export interface AccessLists<List extends ResourceList = ResourceList> extends ListForm {
  resources: readonly List[]
  /** Without names that another rule reports. */
  identities: readonly Identity[]
  repeatable(): Iterable<Repeatable>
  /** Computes a value once for all rules. */
  memo: Memo<AccessLists<List>>
}

export interface ListForm {
  /** The patterns in `resources` that can match a request. */
  live: RegExp
  /** Whether the lists grant something: a fix that may add permissions is not applied automatically. */
  grants: boolean
  /** The first version in which the group "*" means every group; earlier ones reject it. */
  anyGroupSince: Minor
}

/** Resource requests, non-resource requests, or both. */
export type RequestKind = 'resource' | 'url' | 'both'

/** Resources of some groups: an entry in `resources` of an audit rule, or a whole rule of a role. */
export interface ResourceList {
  /** The path of the mapping that contains the list `resources`. */
  path: Path
  /** Only those that the API server accepts; [] if a template may change the list. */
  groups: readonly string[]
  /** False if a missing key means the core group. */
  isGroupGiven: boolean
  groupPath(index: number): Path
  resources: readonly string[]
  verbs: readonly string[]
  /** Resources whose mistakes another rule reports. */
  reported?: ReadonlySet<string>
  /**
   * Checks whether another list already covers the resource, for at least the fraction `share` of this list's verbs.
   */
  isCovered?(group: string, resource: string, share?: number): boolean
  /** The fix that moves resources to the groups that have them. */
  moveTo(moves: readonly CorrectedResource[]): FixPlan[]
}

/** The name of a user or group. */
export interface Identity {
  path: Path
  list: IdentityList
  name: string
  /** The fix that writes the intended name. */
  changeTo(suggestion: Suggestion, preferred: boolean): FixPlan[]
}

/** A list in which an item can repeat another one. */
export interface Repeatable {
  path: Path
  /** Strings as written. A mapping is serialized so that equivalent mappings give the same string. */
  items: readonly string[]
  /** What an item is called if it is a mapping. */
  of?: 'entry' | 'subject'
  /** Items that could not be read are empty. */
  incomplete: boolean
  /** The patterns that match everything that an item does. */
  patternsFor?(item: string): readonly string[]
}

/** An item of `resources`, with its correct group and name. */
export interface CorrectedResource {
  index: number
  to: GroupResource
}

export function createAccessLists<List extends ResourceList>(
  given: Omit<AccessLists<List>, 'memo'>,
  minor: Minor,
): AccessLists<List> {
  const lists: AccessLists<List> = { ...given, memo: work => memo(work) }
  const memo = createRuleMemo(lists, minor)
  return lists
}

/** The kinds that have such lists. */
type ListKind = 'audit' | 'rbac'

/** What messages call the lists and their effect. */
const WORDS: Record<ListKind, Record<string, string>> = {
  audit: { matches: 'matches', list: 'entry', patterns: '"*", "*/status", "pods/*"' },
  rbac: { matches: 'grants', list: 'rule', patterns: '"*", "*/status"' },
}

/**
 * Defines a check that audit and RBAC lint rules share. The returned factory binds it to one analyzer's wording and
 * list adapter.
 */
export const defineListCheck =
  <MessageId extends string>(definition: CheckDefinition<AccessLists, MessageId>) =>
  <Model>(kind: ListKind, listsOf: (model: Model, minor: Minor) => AccessLists): Check<Model> => {
    const format = (template: string) => template.replaceAll(/\{(\w+)\}/g, (whole, word) => WORDS[kind][word] ?? whole)
    const messageEntries = Object.entries<string>(definition.messages).map(([id, message]) => [id, format(message)])
    const messages = Object.fromEntries(messageEntries) as Record<MessageId, string>
    const check = defineCheck<AccessLists>()({ ...definition, messages })
    return (rule, _model, version, memo) => {
      const lists = memo(listsOf)
      return check(rule, lists, version, lists.memo)
    }
  }

/** "pods" for "pods/log". */
export const withoutSubresource = (item: string): string => item.split('/', 1)[0] ?? ''

/** "log" for "pods/log". */
export const subresourceOf = (item: string): string => item.slice(withoutSubresource(item).length + 1)
