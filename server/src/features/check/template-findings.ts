import type { Finding } from '../../analyzers/contract/finding.ts'
import { canBeForeignObject } from '../../analyzers/objects.ts'
import { hasPrintedSeparator } from '../../analyzers/validation/missing-separator.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize, memoizeByJson } from '../../base/memoize.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { isAtScriptPlaceholder } from '../../objects/script-placeholders.ts'
import { findTemplateRegions, keepTakenBranches, parseTakenBranches } from '../../objects/template-branches.ts'
import { nodeAt, spanOfPlace } from '../../yaml/locate.ts'
import { formatPlace, type Path } from '../../yaml/path.ts'
import { type Branch, createBranchFinder, inferInitialBranch } from '../../yaml/template/branches.ts'
import { createExclusionTest } from '../../yaml/template/exclusion.ts'

/** Checks an object in isolation. */
type CheckAlone = (object: KubernetesObject) => Finding[]

/**
 * Drops false positives that only exist in the source text, and not in any object that a template or script can produce
 * from it. An error that needs several branches becomes a warning, because their conditions may exclude each other.
 */
export function withoutTemplateArtifacts(findings: Finding[], object: KubernetesObject, check: CheckAlone): Finding[] {
  const rest = findings.filter(
    finding => !isAtScriptPlaceholder(object, finding.at) && !isOfForeignKind(finding, object),
  )
  if (!object.document.template || rest.length === 0) return rest
  // The tree mixes the fields of several objects, so only the output can be checked.
  if (hasPrintedSeparator(object.document)) return []
  const variants = createVariants(object, check)
  // Each branch with a finding costs another check of the object.
  if (new Set(rest.map(variants.branchOf)).size > INPUT_LIMITS.alternatives) return rest
  return rest.flatMap(finding => {
    if (isFromGuessedTree(finding, object)) return recheckInOwnBranch(finding, object, variants)
    if (!canBeRendered(finding, variants)) return []
    return finding.severity === 'error' && !isInOneBranch(finding, variants) ? toWarning(finding) : finding
  })
}

/**
 * Checks whether a finding is in a part that the parser had to guess. Branches that exclude each other need not be valid
 * YAML together, for example if one has "[]" and another has list items.
 */
const isFromGuessedTree = (finding: Finding, object: KubernetesObject): boolean =>
  findStartOffset(finding, object) >= (object.document.guessedFrom ?? Number.POSITIVE_INFINITY)

/** An action that prints something at the start of a line, that indents its output, or that removes the next line's indentation. */
const PRINTED_STRUCTURE =
  /^[ \t-]*\{\{-?(?![- ]*(?:if|else|end|with|range|define|\/\*|\$\w* *:?=)\W)|indent\b|-\}\}\r?\n[ \t]/m

/**
 * Checks the template again with only the finding's branch, and returns the findings at the same place. A corrected
 * finding has no fixes, because their paths do not fit the guessed tree.
 */
function recheckInOwnBranch(finding: Finding, object: KubernetesObject, variants: Variants): Finding[] {
  const ownBranch = [variants.branchOf(finding)]
  const variant = variants.withBranches(ownBranch)
  // If one branch is no valid YAML either, an action may print a part of the structure. Then only the output can be checked.
  if (!variant || (isFromGuessedTree(finding, variant) && PRINTED_STRUCTURE.test(object.document.text))) return []
  if (variants.hasFinding(finding, ownBranch)) return [finding]
  return variants
    .findingsOf(variant)
    .filter(
      rechecked =>
        rechecked.rule === finding.rule && findStartOffset(rechecked, variant) === findStartOffset(finding, object),
    )
    .map(rechecked => ({ ...rechecked, at: finding.at, related: [], fixes: [] }))
}

const toWarning = (finding: Finding): Finding => ({
  ...finding,
  severity: 'warning',
  message: `${finding.message} This only happens if several conditions of the template hold together.`,
})

const pathInObject = ({ at }: Finding, object: KubernetesObject): Path => at.path.slice(object.path.length)

/**
 * Checks whether an unknown field may belong to a third-party kind. A template condition can change the object's kind
 * and add that kind's fields.
 */
function isOfForeignKind(finding: Finding, object: KubernetesObject): boolean {
  if (!object.document.template || finding.apiServer?.type !== 'UnknownField' || !object.memo(canBeForeignObject))
    return false
  const regionAt = (path: Path) => object.memo(findTemplateRegions).at(nodeAt(object.root, path)?.start ?? 0).id
  return regionAt(pathInObject(finding, object)) !== regionAt(['metadata'])
}

/** The objects that a template can print. Its parse tree contains all branches, even those that exclude each other. */
interface Variants {
  /** [] if there are too many to try. */
  branches: readonly Branch[]
  excludes(a: Branch, b: Branch): boolean
  branchOf(finding: Finding): Branch
  /** Returns the object with only these branches, and the text around them. */
  withBranches(takenBranches: readonly Branch[]): KubernetesObject | undefined
  findingsOf(variant: KubernetesObject): Finding[]
  hasFinding(finding: Finding, takenBranches: readonly Branch[]): boolean
}

function createVariants(object: KubernetesObject, check: CheckAlone): Variants {
  const initialBranch = inferInitialBranch(object.document.text)
  const branchAt = createBranchFinder(object.document.text, initialBranch)
  const branches = new Map<string, Branch>()
  keepTakenBranches(object, branch => Boolean(branches.set(branch.join(), branch)), initialBranch)
  const findingsOf = memoize(check)
  const findingKeys = memoize(
    (variant: KubernetesObject | undefined) =>
      new Set(variant && findingsOf(variant).map(finding => identifyFinding(finding, variant))),
  )
  const withConditions = memoizeByJson((takenConditions: readonly string[]) => {
    const conditions = new Set(takenConditions)
    const keepBranches = object.document.guessedFrom === undefined ? keepTakenBranches : parseTakenBranches
    return keepBranches(object, branch => branch.every(condition => conditions.has(condition)), initialBranch)
  })
  const withBranches = (takenBranches: readonly Branch[]) => withConditions([...new Set(takenBranches.flat())])
  return {
    withBranches,
    findingsOf,
    branches: branches.size > INPUT_LIMITS.alternatives ? [] : [...branches.values()],
    excludes: createExclusionTest(),
    branchOf: finding => branchAt(findStartOffset(finding, object)),
    hasFinding(finding, takenBranches) {
      const key = identifyFinding(finding, object)
      const variant = withBranches(takenBranches)
      // A finding that involves other objects cannot be tested with a variant alone.
      return variant === object || findingKeys(variant).has(key) || !findingKeys(object).has(key)
    },
  }
}

/**
 * Checks whether a finding persists in a set of branches that can render together. As a heuristic, two sets are tried:
 * the earliest compatible branches, and the latest.
 */
function canBeRendered(finding: Finding, { branches, excludes, branchOf, hasFinding }: Variants): boolean {
  if (!branches.some(a => branches.some(b => excludes(a, b)))) return true
  return [branches, branches.toReversed()].some(order => {
    const compatibleBranches = [branchOf(finding)]
    for (const branch of order)
      if (!compatibleBranches.some(otherBranch => excludes(branch, otherBranch))) compatibleBranches.push(branch)
    return hasFinding(finding, compatibleBranches)
  })
}

/** Checks whether a finding only needs its own branch, or one branch inside of that. */
function isInOneBranch(finding: Finding, { branches, branchOf, hasFinding }: Variants): boolean {
  const ownBranch = branchOf(finding)
  const innerBranches = branches.filter(branch => ownBranch.every(condition => branch.includes(condition)))
  return [ownBranch, ...innerBranches].some(branch => hasFinding(finding, [branch]))
}

const findStartOffset = (finding: Finding, object: KubernetesObject): number =>
  finding.at.span?.start ?? spanOfPlace(object.root, { ...finding.at, path: pathInObject(finding, object) }).start

/**
 * Returns a key that identifies a finding across branch selections. It omits list indexes, which shift when items are
 * removed.
 */
const identifyFinding = (finding: Finding, object: KubernetesObject): string =>
  `${finding.rule} ${formatPlace([], finding.at).replaceAll(/\[\d+\]/g, '')} ${findStartOffset(finding, object)}`
