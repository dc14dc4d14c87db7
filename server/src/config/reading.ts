import { findNearestWord } from '../kubernetes/nearest.ts'
import type { Path } from '../yaml/path.ts'
import type { MappingNode, ScalarNode, SequenceNode, Span } from '../yaml/tree.ts'

/** A problem in a configuration. The fix replaces `span`. */
export interface ConfigFinding {
  rule: 'config/invalid-value' | 'config/newer-version' | 'yaml/duplicate-key'
  message: string
  path: Path
  span: Span
  fix?: { title: string; newText: string }
}

/** What reading a setting needs in addition to its value. */
export interface SettingContext {
  ruleIds: ReadonlySet<string>
  report(finding: ConfigFinding): void
}

/** A value of the configuration and its place. It is never null, which means unset. */
export interface Located {
  node: MappingNode | SequenceNode | ScalarNode
  path: Path
}

export function invalidSetting({ node, path }: Located, message: string, better?: string): ConfigFinding {
  const fix = better === undefined ? undefined : { title: `Change to "${better}"`, newText: better }
  return { rule: 'config/invalid-value', message, path, span: node, ...(fix && { fix }) }
}

/** The problem for an unknown key, with the nearest known one. */
export function unknownKeyFinding(
  key: { text: string; path: Path; span: Span },
  known: Iterable<string>,
  what: 'rule' | 'setting' | 'feature gate' = 'setting',
): ConfigFinding {
  const guess = findNearestWord(key.text, known)
  const hint = guess === undefined ? '' : ` Did you mean "${guess}"?`
  return {
    rule: 'config/invalid-value',
    message: `This has no effect: there is no ${what} "${key.text}".${hint}`,
    path: key.path,
    span: key.span,
    ...(guess !== undefined && { fix: { title: `Rename to "${guess}"`, newText: guess } }),
  }
}
