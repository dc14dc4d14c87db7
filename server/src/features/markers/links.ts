/** Leads from the rules of a generated role to their markers. */

import type { StepDraft } from '../../analyzers/explanation.ts'
import { LIST_ARGUMENTS } from '../../analyzers/rbac/markers/parse.ts'
import { indexRbac } from '../../analyzers/rbac/rbac-index.ts'
import type { TraceStep } from '../../api/explanation.ts'
import type { GrantedRule, Request } from '../../api/request.ts'
import type { Position, Range } from '../../api/text.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { YamlStream } from '../../yaml/document.ts'
import type { Path } from '../../yaml/path.ts'
import { spotAt } from '../../yaml/spot.ts'
import { findPolicyAt } from '../editor/object-at.ts'
import { findGeneratedRole, findMarkersForRule, formatMarkerPlace, rangeInFile } from './generated-roles.ts'

export interface MarkerLink {
  uri: string
  range: Range
  /** "internal/controller/oven.go:31" */
  place: string
}

/** The markers of the rule that contains a path. For an item of one of its lists, only those that have this item. */
export function markerLinksAt(object: KubernetesObject, path: Path, snapshot: Snapshot | undefined): MarkerLink[] {
  const [field, ruleIndex, list, itemIndex] = path.slice(object.path.length)
  const generated = snapshot && field === 'rules' ? findGeneratedRole(object, snapshot) : undefined
  const rule = generated && indexRbac([object]).roles[0]?.model.rules[Number(ruleIndex)]
  if (!snapshot || !generated || !rule) return []
  const listName = Object.values(LIST_ARGUMENTS).find(name => name === list)
  const item = listName && rule[listName][Number(itemIndex)]
  const wanted: GrantedRule = listName && item !== undefined ? { ...rule, [listName]: [item] } : rule
  return findMarkersForRule(wanted, generated).map(located => ({
    uri: located.file.uri,
    range: rangeInFile(located.file, located.marker),
    place: formatMarkerPlace(located, snapshot),
  }))
}

/** The markers of a step's rule that are about the resource of a request, or else all of that rule. */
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
  return markerLinksAt(object, [...rulePath, 'resources', index], snapshot).map(({ uri, range, place }) => ({
    ...{ role: 'note', label: 'Marker', result: 'not-reached', path: '' },
    reason: `generated from ${place}`,
    uri,
    range,
  }))
}

/** For Go to Definition. `position` counts from the first line of the file. */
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
