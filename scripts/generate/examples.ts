import type { Problem } from '../../server/src/api/problem.ts'
import { CONFIG_FILE } from '../../server/src/config/config.ts'
import { findUnknownSourceProblems, readConfig } from '../../server/src/config/read-config.ts'
import { check } from '../../server/src/index.ts'
import { ruleIds } from '../../server/src/rules/index.ts'
import { PRESETS } from '../../server/src/rules/presets.ts'
import type { RulePage } from '../../server/src/rules/rule-page.ts'
import { parseStream } from '../../server/src/yaml/parse/stream.ts'

export const exampleUri = ({ exampleFile }: RulePage): string => exampleFile ?? 'policy.yaml'

/** The problems in an example of a rule. */
export function exampleProblems(rule: RulePage, text: string): Problem[] {
  const source = { uri: exampleUri(rule), text }
  if (source.uri === CONFIG_FILE)
    return [
      ...readConfig(source, ruleIds).problems,
      ...parseStream(text).documents.flatMap(document => findUnknownSourceProblems(CONFIG_FILE, document, [])),
    ]
  const { version, before } = rule.docs
  return check([source], {
    presets: PRESETS,
    ...(version !== undefined && { kubernetesVersion: version }),
    ...(before !== undefined && { baseline: [{ uri: source.uri, text: before }] }),
  })
}
