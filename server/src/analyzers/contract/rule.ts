import type { ApiServerVerdict, ProblemTag, Severity } from '../../api/problem.ts'
import { createMemo } from '../../base/memoize.ts'
import type { Minor } from '../../kubernetes/version.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { FixPlan } from '../../yaml/change.ts'
import type { Place } from '../../yaml/path.ts'
import { type Finding, MAX_FINDINGS, type OptionalPreset, type RelatedPath } from './finding.ts'
import { createClusterWords, FILES_WORDS } from './source-words.ts'

/** The content of the rule's page. `bad` and `good` are complete files that the tests check. */
export interface RuleDocs {
  /** What is reported, for tables: a noun phrase with one idea, as one sentence of at most 22 words. */
  finds: string
  /** What happens in the cluster, and why it matters. */
  why: string
  /**
   * The cases in which the rule deliberately reports nothing. Each is a full sentence from which users can tell whether it
   * applies to their file: "The role has an aggregationRule."
   */
  exceptions?: readonly string[]
  /** What the quick fixes do. */
  fixes?: string
  bad: string
  good: string
  /** The Kubernetes version for the examples. Default: the newest. */
  version?: string
  /** The file before the change that `bad` shows. */
  before?: string
}

export interface RuleInfo {
  id: string
  /** Absent for a recommended rule. */
  preset?: OptionalPreset
  /** The usual severity. */
  severity: Severity
  docs: RuleDocs
}

/** Computes a value once for all rules that run on the same model. */
export type Memo<Model> = <T>(work: (model: Model, version: Minor) => T) => T

export interface RuleContext<Model, MessageId extends string> {
  version: Minor
  memo: Memo<Model>
  /** `data` fills the {placeholders} of the message. */
  report(message: MessageId, at: Place, data?: Record<string, string | number>, extra?: ReportExtra): void
}

export interface ReportExtra {
  severity?: Severity
  /** For a recommended rule: this case is only reported with that preset. */
  preset?: OptionalPreset
  tags?: readonly ProblemTag[]
  /** See `Finding`. */
  object?: KubernetesObject
  related?: RelatedPath[]
  isFallback?: boolean
  fixes?: FixPlan[]
  /** The error or warning from the API server for the same problem. */
  apiServer?: ApiServerVerdict
}

/** A rule without its message types, for the list of a kind. */
export interface Rule<Model> extends RuleInfo {
  /** `words` fills placeholders in all messages, and overrides the data of a report. */
  run(model: Model, version: Minor, memo?: Memo<Model>, words?: MessageData): Finding[]
}

/** Sorts rules alphabetically. */
export const compareRulesById = (a: RuleInfo, b: RuleInfo): number => (a.id < b.id ? -1 : 1)

/** One way in which a rule finds problems. */
export interface CheckDefinition<Model, MessageId extends string> {
  /** Default: that of the rule. */
  severity?: Severity
  tags?: readonly ProblemTag[]
  /** They can have the placeholders of `SourceWords`, since the objects may come from a live cluster. */
  messages: Record<MessageId, string>
  check(model: Model, context: RuleContext<Model, MessageId>): void
}

/** A check without its message types. It reports under the id of the rule that lists it. */
export type Check<Model> = (
  rule: RuleInfo & { words?: MessageData },
  model: Model,
  version: Minor,
  memo: Memo<Model>,
) => Finding[]

/** A rule is its own check, or a list of checks that a user would disable together. */
type RuleDefinition<Model, MessageId extends string> = RuleInfo &
  (CheckDefinition<Model, MessageId> | { checks: readonly Check<Model>[] })

/** The cache for the rules that run on one model. */
export const createRuleMemo = <Model>(model: Model, version: Minor): Memo<Model> => createMemo(model, version)

/**
 * Creates a lint rule from one or several checks. It is curried so that `Model` is explicit and `MessageId` is
 * inferred.
 */
export const defineRule =
  <Model>() =>
  <MessageId extends string>(definition: RuleDefinition<Model, MessageId>): Rule<Model> => {
    const { id, preset, severity, docs } = definition
    const checks = 'checks' in definition ? definition.checks : [defineCheck<Model>()(definition)]
    return {
      id,
      ...(preset && { preset }),
      severity,
      docs,
      run: (model, version, memo = createRuleMemo(model, version), words) =>
        checks.flatMap(check => check(words ? { ...definition, words } : definition, model, version, memo)),
    }
  }

/**
 * Creates a check that collects the findings that its definition reports, and aborts it after MAX_FINDINGS. It is
 * curried so that `Model` is explicit and `MessageId` is inferred.
 */
export const defineCheck =
  <Model>() =>
  <MessageId extends string>(definition: CheckDefinition<Model, MessageId>): Check<Model> => {
    const writers = messageWriters(definition.messages)
    return (rule, model, version, memo) => {
      const { severity = rule.severity, tags } = definition
      // Messages are worded differently for objects from a live cluster.
      const sourceWords = isFromLiveCluster(model) ? CLUSTER_WORDS : FILES_WORDS
      const findings: Finding[] = []
      const context: RuleContext<Model, MessageId> = {
        version,
        memo,
        report(message, at, data = {}, extra = {}) {
          const text = writers[message]({ ...data, ...rule.words }, sourceWords)
          const finding: Finding = { rule: rule.id, severity, message: text, at }
          if (tags) finding.tags = tags
          findings.push(Object.assign(finding, extra))
          if (findings.length === MAX_FINDINGS) throw STOP
        },
      }
      try {
        definition.check(model, context)
      } catch (error) {
        if (error !== STOP) throw error
      }
      return findings
    }
  }

/** Checks whether the model's object was read from a live cluster. Not every model has an `object`. */
const isFromLiveCluster = (model: unknown): boolean =>
  (model as { object?: { isFromLiveCluster?: boolean } })?.object?.isFromLiveCluster === true

/** Thrown to abort a check at MAX_FINDINGS, so that rules need not count their findings. */
const STOP = new Error('too many findings')

const CLUSTER_WORDS = createClusterWords('the cluster')

type MessageData = Record<string, string | number>

type MessageWriter = (data: MessageData, sourceWords: MessageData) => string

/** Each message template is parsed only once. */
function messageWriters<Id extends string>(messages: Record<Id, string>): Record<Id, MessageWriter> {
  const writers = Object.entries<string>(messages).map(([id, template]) => [id, messageWriter(template)] as const)
  return Object.fromEntries(writers) as Record<Id, MessageWriter>
}

/**
 * Compiles a message template. "{name}" is looked up in the finding's data, then in the wording for files or a live
 * cluster.
 */
function messageWriter(template: string): MessageWriter {
  // Every second part is a placeholder name.
  const parts = template.split(/\{(\w+)\}/)
  return (data, sourceWords) => {
    let message = parts[0] ?? ''
    for (let i = 1; i < parts.length; i += 2) {
      const name = parts[i] as string
      message += `${data[name] ?? sourceWords[name] ?? `{${name}}`}${parts[i + 1]}`
    }
    return message
  }
}
