/** Says why an edit must not be made, even if it allows the requests. */

import { titleOfTarget } from '../../api/target-names.ts'
import { completedTask, onceTask, type Task } from '../../base/task.ts'
import { listAnd } from '../../base/wording.ts'
import type { Versions } from '../../objects/changes.ts'
import { findBrokenBuild } from '../../workspace/dependents/broken-builds.ts'
import type { FindDependents } from '../../workspace/dependents/dependents.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { findGeneratedRole } from '../markers/generated-roles.ts'
import type { EditScope } from './edit-scope.ts'
import { explainGenerated, isGeneratedFile, lacksItsMarkers } from './generated-files.ts'
import type { ProposedEdit } from './proposed-edit.ts'

interface RefusalContext {
  /** The unedited files. */
  snapshot: Snapshot
  findDependents: FindDependents
}

/** Returns a sentence for the user, or undefined if nothing speaks against the edit. */
export type FindRefusal = () => Task<string | undefined>

/** The search is lazy, because it runs every build that uses an edited file. */
export function createRefusalFinder(
  { texts, candidateEdits }: ProposedEdit,
  scopes: Versions<EditScope>,
  context: RefusalContext,
): FindRefusal {
  if (sumMultiOwnerObjects(scopes.after) > sumMultiOwnerObjects(scopes.before))
    return () => completedTask(SEVERAL_OWNERS_NOTE)
  return onceTask(() => explainRefusedEdit({ texts, candidateEdits }, context))
}

function* explainRefusedEdit(
  { texts, candidateEdits }: Pick<ProposedEdit, 'texts' | 'candidateEdits'>,
  context: RefusalContext,
): Task<string | undefined> {
  const { snapshot } = context
  const changed = candidateEdits.flatMap(({ edits }) => edits.flatMap(edit => ('object' in edit ? edit.object : [])))
  const roles = changed.filter(({ uri }) => texts.has(uri))
  const withoutMarkers = roles.find(role => lacksItsMarkers(role, snapshot))
  if (withoutMarkers)
    return describeRefusal(
      withoutMarkers.uri,
      'controller-gen seems to write it. Add a marker, or pass the folder with the markers too',
      snapshot,
    )
  const editedWithMarkers = roles.flatMap(role => (findGeneratedRole(role, snapshot) ? role.uri : []))
  return yield* explainRefusedTexts(texts, context, editedWithMarkers)
}

/** Like `explainRefusedEdit`, for new texts of files. The sources of `editedWithSource` change too. */
export function* explainRefusedTexts(
  texts: ReadonlyMap<string, string>,
  { snapshot, findDependents }: RefusalContext,
  editedWithSource: readonly string[] = [],
): Task<string | undefined> {
  const generated = texts.keys().find(uri => isGeneratedFile(uri, snapshot) && !editedWithSource.includes(uri))
  if (generated !== undefined)
    return describeRefusal(
      generated,
      `${explainGenerated(generated, snapshot)}. Make the change in its source`,
      snapshot,
    )
  const broken = yield* findBrokenBuild(texts, findDependents)
  // Edits that only differ in their file get one sentence.
  const folders = new Set(broken?.uris.map(uri => titleOfTarget(snapshot.nameOf(resolvePath(uri, '..')))))
  return broken && `An edit in ${listAnd([...folders])} is refused, because ${broken.reason}.`
}

const describeRefusal = (uri: string, reason: string, { nameOf }: Snapshot): string =>
  `An edit of ${nameOf(resolvePath(uri))} is refused, because ${reason}.`

/**
 * Counts the objects that several applications of a cluster apply. Helm refuses to upgrade a release whose new object
 * belongs to another release, and Flux and Argo CD let the applications overwrite each other.
 */
const sumMultiOwnerObjects = ({ candidate }: EditScope): number =>
  candidate.targets.reduce((sum, { multiOwnerCount = 0 }) => sum + multiOwnerCount, 0)

const SEVERAL_OWNERS_NOTE =
  'Several applications apply the same chart or folder. Do not put a new object there, because each of them would own it.'
