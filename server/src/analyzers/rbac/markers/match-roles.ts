/**
 * Detects which roles controller-gen generated. Its command line is hidden in Makefile variables, so this is a
 * heuristic: a role counts as generated if the markers of some Go files grant nearly the same permissions.
 */

import type { GrantedRule } from '../../../api/request.ts'
import { memoizeByObject } from '../../../base/memoize.ts'
import { createGrantTest, splitGrantedRules } from './permissions.ts'

export interface RoleCandidate {
  rules: readonly GrantedRule[]
  /** It looks like the output of controller-gen: its file only has roles, and these have no labels or annotations. */
  isBare: boolean
}

/**
 * The markers of one Go file that are for the same role. Files are the unit, because controller-gen's "paths" option
 * never selects part of a file.
 */
export interface MarkerFile {
  rules: readonly GrantedRule[]
}

/** The minimum Jaccard similarity between a role's permissions and the markers' permissions. */
const LEAST_SIMILARITY = { bare: 0.5, other: 0.9 }

/** Maps each generated role to the Go files that it is generated from. In a tie, the earlier role wins. */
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
    // If better matches have claimed a role's files, it is a copy or a handwritten subset. An exact match is kept,
    // because programs can share files.
    const unclaimed = related.filter(candidate => !claimed.has(candidate))
    if (!isExact && !isMostlyFrom(role, unclaimed)) continue
    generated.set(
      role,
      related.filter(candidate => isGeneratedFrom(role, candidate, related)),
    )
    for (const taken of related) claimed.add(taken)
  }
  return withoutForeignFiles(generated)
}

const permissionsIn = memoizeByObject(({ rules }: MarkerFile) => splitGrantedRules(rules))
const grantTestOf = memoizeByObject(({ rules }: MarkerFile) => createGrantTest(rules))

/** Returns the fraction of the file's permissions that the role grants. */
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

/**
 * Checks whether the role was generated from this file. Another program's file can overlap with the role by chance, so
 * a partial match must contribute a permission that no fully matching file has.
 */
function isGeneratedFrom(role: RoleCandidate, markers: MarkerFile, related: readonly MarkerFile[]): boolean {
  if (shareIn(role, markers) === 1) return true
  const complete = related.filter(candidate => shareIn(role, candidate) === 1)
  const isExplained = createGrantTest(complete.flatMap(({ rules }) => rules))
  return permissionsIn(markers).some(permission => grantTestOf(role)(permission) && !isExplained(permission))
}

const isMostlyFrom = (role: RoleCandidate, files: readonly MarkerFile[]): boolean =>
  compareWithFiles(role, files).similarity >= LEAST_SIMILARITY.bare

/**
 * Keeps each file only for the roles that grant the largest fraction of its permissions, because the programs of one
 * repository share many permissions.
 */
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
