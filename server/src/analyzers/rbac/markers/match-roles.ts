/**
 * Decides which roles controller-gen has written. Its command line is in a Makefile, behind variables, so this is a heuristic: a
 * role is generated if the markers of some files give nearly its permissions.
 */

import type { GrantedRule } from '../../../api/request.ts'
import { memoizeByObject } from '../../../base/memoize.ts'
import { createGrantTest, splitGrantedRules } from './permissions.ts'

export interface RoleCandidate {
  rules: readonly GrantedRule[]
  /** It looks like the output of controller-gen: its file only has roles, and these have no labels or annotations. */
  isBare: boolean
}

/** The markers of one Go file that are for the same role. The option "paths" of controller-gen takes or leaves whole files. */
export interface MarkerFile {
  rules: readonly GrantedRule[]
}

/** Two sets of permissions are nearly the same if at least this share of all of them is in both. */
const LEAST_SIMILARITY = { bare: 0.5, other: 0.9 }

/** For each role that is generated, its files. Of roles that are equally likely, the earlier one is taken. */
export function matchRolesToMarkerFiles<Role extends RoleCandidate, File extends MarkerFile>(
  roles: readonly Role[],
  files: readonly File[],
): Map<Role, File[]> {
  const matches = roles
    .map(role => compareWithFiles(role, files))
    .filter(({ role, similarity }) => similarity >= LEAST_SIMILARITY[role.isBare ? 'bare' : 'other'])
    .sort((a, b) => Number(b.role.isBare) - Number(a.role.isBare) || b.score - a.score)
  const generated = new Map<Role, File[]>()
  const claimed = new Set<File>()
  for (const { role, related } of matches) {
    const complete = related.filter(candidate => shareIn(role, candidate) === 1)
    const isExact = role.isBare && compareWithFiles(role, complete).similarity === 1
    // A role whose files all belong to better ones is a copy, or a part that someone has written by hand. But programs can share files.
    const unclaimed = related.filter(candidate => !claimed.has(candidate))
    if (!isExact && !isMostlyFrom(role, unclaimed)) continue
    generated.set(
      role,
      related.filter(candidate => isReadFor(role, candidate, related)),
    )
    for (const taken of related) claimed.add(taken)
  }
  return withoutForeignFiles(generated)
}

const permissionsIn = memoizeByObject(({ rules }: MarkerFile) => splitGrantedRules(rules))
const grantTestOf = memoizeByObject(({ rules }: MarkerFile) => createGrantTest(rules))

function shareIn(role: RoleCandidate, markers: MarkerFile): number {
  const permissions = permissionsIn(markers)
  return permissions.filter(grantTestOf(role)).length / Math.max(permissions.length, 1)
}

function compareWithFiles<Role extends RoleCandidate, File extends MarkerFile>(role: Role, files: readonly File[]) {
  const related = files.filter(candidate => shareIn(role, candidate) >= LEAST_SIMILARITY.bare)
  const rules = related.flatMap(candidate => candidate.rules)
  const common = permissionsIn(role).filter(createGrantTest(rules)).length
  const onlyInMarkers = splitGrantedRules(rules).filter(permission => !grantTestOf(role)(permission)).length
  const different = permissionsIn(role).length - common + onlyInMarkers
  return { role, related, similarity: common / Math.max(common + different, 1), score: common - different }
}

/** A file of another program can share most of its permissions with the role. But it gives none that only it explains. */
function isReadFor(role: RoleCandidate, markers: MarkerFile, related: readonly MarkerFile[]): boolean {
  if (shareIn(role, markers) === 1) return true
  const complete = related.filter(candidate => shareIn(role, candidate) === 1)
  const isExplained = createGrantTest(complete.flatMap(({ rules }) => rules))
  return permissionsIn(markers).some(permission => grantTestOf(role)(permission) && !isExplained(permission))
}

const isMostlyFrom = (role: RoleCandidate, files: readonly MarkerFile[]): boolean =>
  compareWithFiles(role, files).similarity >= LEAST_SIMILARITY.bare

/** The programs of one repository share many permissions. A file belongs to the roles that have the most of it. */
function withoutForeignFiles<Role extends RoleCandidate, File extends MarkerFile>(
  generated: ReadonlyMap<Role, readonly File[]>,
): Map<Role, File[]> {
  const roles = [...generated.keys()]
  const belongsTo = (role: Role, markers: File) =>
    roles.every(alternative => shareIn(alternative, markers) <= shareIn(role, markers))
  return new Map(
    Array.from(generated, ([role, related]) => [role, related.filter(markers => belongsTo(role, markers))]),
  )
}
