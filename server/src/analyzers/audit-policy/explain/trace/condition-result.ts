import type { Path } from '../../../../yaml/path.ts'
import type { Truth } from '../../../contract/truth.ts'
import type { ConditionName } from '../../evaluate/conditions.ts'
import type { GroupResources } from '../../model/model.ts'

/** The result of one condition of a rule, as data. */
export type ConditionResult = MatchedCondition | Failed

export interface MatchedCondition {
  condition: ConditionName
  answer: true
  /** The item that matched. */
  at: Path
  matched: Matched
}

/** `pattern` is undefined if the entry has no resources, `name` if it has no resourceNames. */
export type Matched =
  { text: string } | { entry: GroupResources; pattern: string | undefined; name: string | undefined }

export interface Failed {
  condition: ConditionName
  /** False, or conditional if some of the rule's values are templated. */
  answer: Exclude<Truth, true>
  /** The place to show: the list, or the one item that nearly matched. */
  at: Path
  cause: FailureCause
}

export type FailureCause =
  /** users and userGroups, when authentication failed */
  | { type: 'no-user'; wanted: readonly string[] }
  /** users, verbs, namespaces, nonResourceURLs */
  | { type: 'not-listed'; wanted: readonly string[]; had: string }
  /** userGroups */
  | { type: 'none-listed'; wanted: readonly string[]; had: readonly string[] }
  /** namespaces and resources for a non-resource request; nonResourceURLs for a resource request */
  | { type: 'not-a-resource-request'; had: string }
  | { type: 'a-resource-request'; had: string }
  /** resources: no entry has the group; `near` if one names the resource for another group */
  | { type: 'group'; wanted: readonly string[]; had: string; near: boolean }
  /** resources: the entries for the group do not contain the resource; `near` if one differs only in the subresource */
  | { type: 'resource'; wanted: readonly string[]; had: string; near: boolean }
  /** resources: everything except the name matches; `why` explains why the request has no name */
  | { type: 'name'; wanted: readonly string[]; had: string; why: string }
