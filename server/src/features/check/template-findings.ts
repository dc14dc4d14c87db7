import type { Finding } from '../../analyzers/contract/finding.ts'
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

/** Checks an object in isolation. */
type CheckAlone = (object: KubernetesObject) => Finding[]

/**
 * Drops false positives that only exist in the source text, and not in any object that a template or script can produce
 * from it.
 */
export function withoutTemplateArtifacts(findings: Finding[], object: KubernetesObject, check: CheckAlone): Finding[] {
  const rest = findings.filter(finding => !isAtScriptPlaceholder(object, finding.at))
  if (!object.document.template || rest.length === 0) return rest
  const canBeRendered = createRenderingTest(object, check)
  return rest.filter(finding => !isOfForeignKind(finding, object) && canBeRendered(finding))
}

const pathInObject = ({ at }: Finding, object: KubernetesObject): Path => at.path.slice(object.path.length)

/**
 * Checks whether an unknown field may belong to a third-party kind. A template condition can change the object's kind
 * and add that kind's fields.
 */
function isOfForeignKind(finding: Finding, object: KubernetesObject): boolean {
  if (finding.apiServer?.type !== 'UnknownField' || !object.memo(canBeForeignObject)) return false
  const regionAt = (path: Path) => object.memo(findTemplateRegions).at(nodeAt(object.root, path)?.start ?? 0).id
  return regionAt(pathInObject(finding, object)) !== regionAt(['metadata'])
}

/**
 * Returns a predicate for findings that can occur in real output. A template's parse tree contains all branches,
 * including mutually exclusive branches, so a finding must persist in a set of branches that can render together. As a
 * heuristic, two sets are tried: the earliest compatible branches, and the latest.
 */
function createRenderingTest(object: KubernetesObject, check: CheckAlone): (finding: Finding) => boolean {
  const excludes = createExclusionTest()
  const branches = listBranches(object)
  if (branches.length > INPUT_LIMITS.alternatives || !branches.some(a => branches.some(b => excludes(a, b))))
    return () => true
  const branchAt = createBranchFinder(object.document.text, [])
  const findingKeys = (variant: KubernetesObject | undefined) =>
    new Set(variant && check(variant).map(finding => identifyFinding(finding, variant)))
  const keysWithAllBranches = once(() => findingKeys(object))
  const keysWithBranches = memoize((json: string) => {
    const chosenBranches: Branch[] = JSON.parse(json)
    return findingKeys(
      keepTakenBranches(object, branch => !chosenBranches.some(chosenBranch => excludes(chosenBranch, branch))),
    )
  })
  function addCompatibleBranches(firstBranch: Branch, others: readonly Branch[]): Branch[] {
    const compatibleBranches = [firstBranch]
    for (const branch of others)
      if (!compatibleBranches.some(otherBranch => excludes(branch, otherBranch))) compatibleBranches.push(branch)
    return compatibleBranches
  }
  return finding => {
    const key = identifyFinding(finding, object)
    const findingBranch = branchAt(findStartOffset(finding, object))
    const isFound = (order: readonly Branch[]) =>
      keysWithBranches(JSON.stringify(addCompatibleBranches(findingBranch, order))).has(key)
    return !keysWithAllBranches().has(key) || isFound(branches) || isFound(branches.toReversed())
  }
}

function listBranches(object: KubernetesObject): Branch[] {
  const branches = new Map<string, Branch>()
  keepTakenBranches(object, branch => Boolean(branches.set(branch.join(), branch)))
  return [...branches.values()]
}

const findStartOffset = (finding: Finding, object: KubernetesObject): number =>
  finding.at.span?.start ?? spanOfPlace(object.root, { ...finding.at, path: pathInObject(finding, object) }).start

/**
 * Returns a key that identifies a finding across branch selections. It omits list indexes, which shift when items are
 * removed.
 */
const identifyFinding = (finding: Finding, object: KubernetesObject): string =>
  `${finding.rule} ${formatPlace([], finding.at).replaceAll(/\[\d+\]/g, '')} ${findStartOffset(finding, object)}`
