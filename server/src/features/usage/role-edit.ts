/** Computes the edit that removes one role's unused permissions, or says why its lines must not be edited. */

import type { JudgedRole } from '../../analyzers/rbac/permissions/usage/judge.ts'
import { isUnused, listPruneChanges } from '../../analyzers/rbac/permissions/usage/prune-changes.ts'
import { formatShortList, unquoted } from '../../analyzers/shared/quoting.ts'
import type { Task } from '../../base/task.ts'
import { listAnd, withoutPeriod } from '../../base/wording.ts'
import { findWrittenPlace } from '../../objects/object.ts'
import type { FindDependents } from '../../workspace/dependents/dependents.ts'
import { nameDependents } from '../../workspace/dependents/names.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { nodeAt, spanOfPlace } from '../../yaml/locate.ts'
import { describeEncryptedFile } from '../../yaml/sops.ts'
import { lacksItsMarkers } from '../allow/generated-files.ts'
import { writeChanges } from '../fix/source-edits/changes.ts'
import { type FileEdit, isEncryptedFile } from '../fix/source-edits/file-edit.ts'
import { findGeneratedRole, findMarkersForRule, formatMarkerPlace } from '../markers/generated-roles.ts'
import { describeFurtherBinding } from './further-bindings.ts'
import type { UsageRow } from './judge-installation.ts'

/** The edits of a role, or the sentence that says why it has none. */
export interface RoleEdit {
  judged: JudgedRole
  edits: readonly FileEdit[]
  refusal: string | undefined
}

/** `copies` are all roles that are built from the same lines. */
export function* proposeRoleEdit(
  judged: JudgedRole,
  copies: readonly JudgedRole[],
  { snapshot, row, findDependents }: { snapshot: Snapshot; row: UsageRow; findDependents: FindDependents },
): Task<RoleEdit> {
  const refuse = (refusal: string) => ({ judged, edits: [], refusal })
  const markers = describeMarkers(judged, snapshot)
  if (markers !== undefined) return refuse(markers)
  const titles = copies.map(({ role }) => role.title)
  if (copies.length > 1) return refuse(`The same lines define ${formatShortList(titles, unquoted)}`)
  const changes = listPruneChanges(judged)
  const edits = hasTemplatedRule(judged)
    ? []
    : writeChanges(judged.role.object, changes, snapshot).map(edit => keepHeading(edit, snapshot))
  const deleted = edits.map(({ uri, span }) => snapshot.files.get(uri)?.text().slice(span.start, span.end)).join('\n')
  if (edits.length === 0 && hasRuleInBraces(judged))
    return refuse('In a template, only a rule without braces can be edited')
  if (edits.length === 0 || deleted.includes('{{')) return refuse('A template or a patch writes the rule')
  if (changes.some(({ op }) => op === 'append') && /(?:^|\s)#/.test(deleted))
    return refuse('A rule must be split, which would lose a comment')
  if (COMMENTED_RULE.test(deleted)) return refuse('The edit would delete a rule or a verb that is commented out')
  const uris = [...new Set(edits.map(({ uri }) => uri))]
  const encrypted = uris.find(uri => isEncryptedFile(uri, snapshot))
  if (encrypted !== undefined)
    return refuse(withoutPeriod(describeEncryptedFile(snapshot.nameOf(resolvePath(encrypted)))))
  const { targets, valuesFiles, hasFurther } = yield* nameDependents(uris, findDependents)
  const users = formatShortList([...targets, ...valuesFiles], unquoted)
  if (hasFurther || targets.length > 1 || valuesFiles.length > 0)
    return refuse(`Its file is used by ${users}, and the log is only from one installation`)
  const binder = describeFurtherBinding(judged, snapshot, row.cluster.targets)
  return binder === undefined ? { judged, edits, refusal: undefined } : refuse(binder)
}

/** An item of a list, or a field of a rule. */
const COMMENTED_RULE = /^[ \t]*#[# \t]*(?:-(?:[ \t]|\r?$)|(?:apiGroups|resources|nonResourceURLs|verbs):)/m

/**
 * A comment above the first rule can describe the whole list, unless the next rule has a comment too. A rule that is commented
 * out is not about the one below it.
 */
function keepHeading(edit: FileEdit, snapshot: Snapshot): FileEdit {
  const text = snapshot.files.get(edit.uri)?.text() ?? ''
  const { start, end } = edit.span
  const heading = /^(?:[ \t]*#.*\r?\n)*/.exec(text.slice(start, end))?.[0] ?? ''
  const isAboutList = text.slice(0, start).trimEnd().endsWith('rules:') && !text.slice(end).trimStart().startsWith('#')
  const isKept = edit.newText === '' && (isAboutList || COMMENTED_RULE.test(heading))
  return isKept ? { ...edit, span: { start: start + heading.length, end } } : edit
}

function describeMarkers({ role: { object }, permissions }: JudgedRole, snapshot: Snapshot): string | undefined {
  const generated = findGeneratedRole(object, snapshot)
  if (!generated)
    return lacksItsMarkers(object, snapshot) ? 'controller-gen seems to write it. Change its markers' : undefined
  const markers = permissions
    .filter(isUnused)
    .flatMap(({ verb, apiGroups, resource }) =>
      findMarkersForRule({ verbs: [verb], apiGroups, resources: [resource] }, generated),
    )
  const places = [...new Set(markers.map(marker => formatMarkerPlace(marker, snapshot)))]
  return `controller-gen writes it. Change the markers${places.length > 0 ? ` at ${listAnd(places)}` : ''}`
}

/** With other values, such a rule can have further verbs or resources, of which the log says nothing. */
const hasTemplatedRule = ({ permissions }: JudgedRole): boolean =>
  permissions.filter(isUnused).some(({ object: built, at: place }) => {
    const { object, at } = findWrittenPlace(built, place)
    const { start, end } = at.span ?? spanOfPlace(object.document.root, at)
    return built.rendered !== undefined && object.document.text.slice(start, end).includes('{{')
  })

const hasRuleInBraces = ({ role: { object }, permissions }: JudgedRole): boolean =>
  object.rendered !== undefined &&
  permissions.filter(isUnused).some(({ rule }) => {
    const node = nodeAt(object.document.root, rule.path)
    return node?.type === 'mapping' && node.flow
  })
