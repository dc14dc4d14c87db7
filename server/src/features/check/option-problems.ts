import { analyzers } from '../../analyzers/index.ts'
import type { CheckOptions, Problem } from '../../api/problem.ts'
import { RULE_SETTINGS } from '../../config/config.ts'
import { findNearestWord } from '../../kubernetes/nearest.ts'
import { describeNewerVersion, parseVersionRange, versionProblem } from '../../kubernetes/version.ts'
import { ruleById, ruleIds } from '../../rules/index.ts'
import { describeUnknownPreset, isPreset } from '../../rules/presets.ts'
import { ruleDocsPath } from '../../rules/rule-page.ts'
import { describeFixedSeverity, hasFixedSeverity } from '../../rules/severity.ts'

const SETTINGS: ReadonlySet<unknown> = new Set(RULE_SETTINGS)

/** Removes invalid options, which callers without types or with user input can pass. */
export function keepValidOptions(options: CheckOptions): CheckOptions {
  const { as, rules, presets, ...rest } = options
  const validRules = Object.entries(rules ?? {}).filter(([, setting]) => SETTINGS.has(setting))
  return {
    ...rest,
    ...(presets !== undefined && { presets: [presets].flat().filter(isPreset) }),
    ...(rules && { rules: Object.fromEntries(validRules) }),
    ...(as !== undefined && isKind(as) && { as }),
  }
}

const isKind = (as: string): boolean => analyzers.some(({ id }) => id === as)

/** Reports invalid options at the start of the first file. */
export function findOptionProblems(uri: string, options: CheckOptions, unknownFolders: readonly string[]): Problem[] {
  const { kubernetesVersion, as: forcedKind } = options
  const isVersionValid = kubernetesVersion === undefined || parseVersionRange(String(kubernetesVersion))
  const note = isVersionValid ? describeNewerVersion(String(kubernetesVersion)) : undefined
  return [
    ...(note ? [toProblem(uri, note, 'config/newer-version')] : []),
    ...(isVersionValid ? [] : [toProblem(uri, versionProblem(String(kubernetesVersion)))]),
    ...[options.presets ?? []]
      .flat()
      .flatMap(name => (isPreset(name) ? [] : toProblem(uri, describeUnknownPreset(name).message))),
    ...unknownFolders.map(folder =>
      toProblem(uri, `The target "${folder}" has no kustomization or chart in these files.`),
    ),
    ...Object.entries(options.rules ?? {}).flatMap(([id, setting]) => ruleProblem(uri, id, setting)),
    ...(forcedKind === undefined || isKind(forcedKind)
      ? []
      : [toProblem(uri, `Unknown value "${forcedKind}" of the option "as". Use "audit-policy", or omit the option.`)]),
  ]
}

function ruleProblem(uri: string, id: string, setting: string): Problem[] {
  if (!ruleIds.has(id)) {
    const guess = findNearestWord(id, ruleIds)
    const hint = guess === undefined ? '' : ` Did you mean "${guess}"?`
    return [toProblem(uri, `This has no effect: there is no rule "${id}".${hint}`)]
  }
  if (hasFixedSeverity(id)) return [toProblem(uri, describeFixedSeverity(id))]
  if (SETTINGS.has(setting)) return []
  const known = [...SETTINGS].join(', ')
  return [toProblem(uri, `"${setting}" is not a severity for ${id}. Use ${known}.`)]
}

const START = { line: 0, character: 0 }

/** Creates a problem about an option. Options have no source location, so it is placed at the start of the file. */
const toProblem = (uri: string, message: string, rule = 'config/invalid-value'): Problem => ({
  rule,
  severity: ruleById(rule)?.severity ?? 'error',
  message,
  uri,
  document: 0,
  kind: 'config',
  path: '',
  range: { start: START, end: START },
  fixes: [],
  docs: ruleDocsPath(rule),
})
