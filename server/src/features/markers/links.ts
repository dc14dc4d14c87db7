/** Links the rules of a generated role to their kubebuilder markers. */

import type { StepDraft } from '../../analyzers/contract/explanation.ts'
import { LIST_ARGUMENTS } from '../../analyzers/rbac/analysis/markers/parse.ts'
import { indexRbac } from '../../analyzers/rbac/evaluate/rbac-index.ts'
import type { TraceStep } from '../../api/explanation.ts'
import type { GrantedRule, Request } from '../../api/request.ts'
import type { Position, Range } from '../../api/text.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { findPolicyAt } from '../../workspace/object-at.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import type { YamlStream } from '../../yaml/document.ts'
import type { Path } from '../../yaml/path.ts'
import { spotAt } from '../../yaml/spot.ts'
import { findGeneratedRole, findMarkersForRule, formatMarkerPlace, rangeInFile } from './generated-roles.ts'

export interface MarkerLink {
  uri: string
  range: Range
  /** The location for display, such as "internal/controller/oven.go:31". */
  place: string
}

/**
 * Returns links to the markers that generate the rule at a path. If the path points to a list item, such as a verb,
 * only markers with that item are returned.
 */
export function markerLinksAt(object: KubernetesObject, path: Path, snapshot: Snapshot | undefined): MarkerLink[] {
  const [field, ruleIndex, list, itemIndex] = path.slice(object.path.length)
  const generatedRole = snapshot && field === 'rules' ? findGeneratedRole(object, snapshot) : undefined
  const rule = generatedRole && indexRbac([object]).roles[0]?.model.rules[Number(ruleIndex)]
  if (!snapshot || !generatedRole || !rule) return []
  const listName = Object.values(LIST_ARGUMENTS).find(name => name === list)
  const item = listName && rule[listName][Number(itemIndex)]
  const narrowedRule: GrantedRule = listName && item !== undefined ? { ...rule, [listName]: [item] } : rule
  return findMarkersForRule(narrowedRule, generatedRole).map(located => ({
    uri: located.file.uri,
    range: rangeInFile(located.file, located.marker),
    place: formatMarkerPlace(located, snapshot),
  }))
}

/**
 * Returns trace steps that link a rule to its markers. If the rule lists the requested resource, only the markers for
 * that resource are linked.
 */
export function markerSteps(
  object: KubernetesObject,
  step: StepDraft,
  request: Request,
  snapshot: Snapshot,
): TraceStep[] {
  if (step.role !== 'rule' || !('verb' in request) || (step.result === 'no-match' && !step.near)) return []
  const rulePath = step.at.path.slice(0, object.path.length + 2)
  const resources = createReader(object.root, []).structs('rules')[Number(rulePath.at(-1))]?.texts('resources') ?? []
  const index = resources.indexOf([request.resource, request.subresource].filter(Boolean).join('/'))
  if (index < 0 && step.result === 'no-match') return []
  // The index -1 points to no item, which links the markers of the whole rule.
  return markerLinksAt(object, [...rulePath, 'resources', index], snapshot).map(({ uri, range, place }) => ({
    role: 'note',
    label: 'Marker',
    result: 'not-reached',
    path: '',
    reason: `generated from ${place}`,
    uri,
    range,
  }))
}

/** Returns the marker links for Go to Definition. `position` is relative to the file. */
export function markerLinksAtPosition(
  uri: string,
  stream: YamlStream,
  position: Position,
  snapshot: Snapshot,
): MarkerLink[] {
  const atCursor = findPolicyAt(uri, stream, position)
  const spot = atCursor && spotAt(atCursor.object.document.root, atCursor.offset)
  return spot ? markerLinksAt(atCursor.object, spot.path, snapshot) : []
}
