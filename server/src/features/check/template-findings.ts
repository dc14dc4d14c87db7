import type { Finding } from '../../analyzers/finding.ts'
import { canBeForeignObject } from '../../analyzers/objects.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize, once } from '../../base/memoize.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { isAtScriptPlaceholder } from '../../objects/script-placeholders.ts'
import { findTemplateRegions, keepTakenBranches } from '../../objects/taken-part.ts'
import { nodeAt, spanOfPlace } from '../../yaml/locate.ts'
import { formatPlace, type Path } from '../../yaml/path.ts'
import { type Branch, createBranchFinder } from '../../yaml/template/branches.ts'
import { createExclusionTest } from '../../yaml/template/exclusion.ts'

/** The findings of an object without the other objects. */
type CheckAlone = (object: KubernetesObject) => Finding[]

/** Leaves out what is only wrong with the text, but not with an object that a script or a template makes of it. */
export function withoutTemplateArtifacts(findings: Finding[], object: KubernetesObject, check: CheckAlone): Finding[] {
  const rest = findings.filter(finding => !isAtScriptPlaceholder(object, finding.at))
  if (!object.document.template || rest.length === 0) return rest
  const canBeRendered = createRenderingTest(object, check)
  return rest.filter(finding => !isOfForeignKind(finding, object) && canBeRendered(finding))
}

const pathInObject = ({ at }: Finding, object: KubernetesObject): Path => at.path.slice(object.path.length)

/** A condition can make the object one of another project, and add the fields of that kind. */
function isOfForeignKind(finding: Finding, object: KubernetesObject): boolean {
  if (finding.apiServer?.type !== 'UnknownField' || !object.memo(canBeForeignObject)) return false
  const regionAt = (path: Path) => object.memo(findTemplateRegions).at(nodeAt(object.root, path)?.start ?? 0).id
  return regionAt(pathInObject(finding, object)) !== regionAt(['metadata'])
}

/**
 * The tree of a template has all of its branches, also those that exclude each other. A finding is only real if it remains
 * in a choice of branches that can be rendered together. Two choices are tried: the earliest compatible branches, and the
 * latest.
 */
function createRenderingTest(object: KubernetesObject, check: CheckAlone): (finding: Finding) => boolean {
  const excludes = createExclusionTest()
  const branches = listBranches(object)
  if (branches.length > INPUT_LIMITS.alternatives || !branches.some(a => branches.some(b => excludes(a, b))))
    return () => true
  const branchAt = createBranchFinder(object.document.text, [])
  const findingKeys = (variant: KubernetesObject | undefined) =>
    new Set(variant && check(variant).map(finding => identifyFinding(finding, variant)))
  const withAll = once(() => findingKeys(object))
  const withBranches = memoize((json: string) => {
    const chosen: Branch[] = JSON.parse(json)
    return findingKeys(
      keepTakenBranches(object, branch => !chosen.some(chosenBranch => excludes(chosenBranch, branch))),
    )
  })
  function addCompatibleBranches(firstBranch: Branch, others: readonly Branch[]): Branch[] {
    const compatible = [firstBranch]
    for (const branch of others)
      if (!compatible.some(otherBranch => excludes(branch, otherBranch))) compatible.push(branch)
    return compatible
  }
  return finding => {
    const key = identifyFinding(finding, object)
    const findingBranch = branchAt(findStartOffset(finding, object))
    const isFound = (order: readonly Branch[]) =>
      withBranches(JSON.stringify(addCompatibleBranches(findingBranch, order))).has(key)
    return !withAll().has(key) || isFound(branches) || isFound(branches.toReversed())
  }
}

function listBranches(object: KubernetesObject): Branch[] {
  const branches = new Map<string, Branch>()
  keepTakenBranches(object, branch => Boolean(branches.set(branch.join(), branch)))
  return [...branches.values()]
}

const findStartOffset = (finding: Finding, object: KubernetesObject): number =>
  finding.at.span?.start ?? spanOfPlace(object.root, { ...finding.at, path: pathInObject(finding, object) }).start

/** Indexes change when items are left out, but the keys on the way to a place and its offset do not. */
const identifyFinding = (finding: Finding, object: KubernetesObject): string =>
  `${finding.rule} ${formatPlace([], finding.at).replaceAll(/\[\d+\]/g, '')} ${findStartOffset(finding, object)}`
