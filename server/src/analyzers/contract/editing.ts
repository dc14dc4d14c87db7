import type { Request } from '../../api/request.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { FieldChanges, FieldId } from '../../request/request-fields.ts'
import type { Change, Json } from '../../yaml/change.ts'
import type { Path, Place } from '../../yaml/path.ts'
import type { Spot } from '../../yaml/spot.ts'
import type { Span } from '../../yaml/tree.ts'
import type { CheckContext } from './context.ts'
import type { ExplanationDraft } from './explanation.ts'

/**
 * An analyzer's editor features. Results use document paths and Markdown, never ranges. Field descriptions come from
 * the schema (schema-docs.ts), so an analyzer only adds what the schema lacks.
 */
export interface Editing {
  /** undefined: only the field's description is shown. */
  hover(object: KubernetesObject, at: Omit<Spot, 'span'>, context: CheckContext): string | undefined
  /** The parts of an object for the outline. */
  outline(object: KubernetesObject, context: CheckContext): Outline[]
  /** Suggested values, the most likely first, without apiVersion, kind and the values in the schema. */
  values(object: KubernetesObject, cursor: ValueCursor, context: CheckContext): ValueSuggestion[]
  /** Suggested keys for a mapping with any keys, such as labels; `path` ends with the key that is being written. */
  keys(object: KubernetesObject, cursor: ValueCursor, context: CheckContext): KeySuggestion[]
  /** Whether the kind refers to other objects by labels and ports. These are then suggested as its targets build them. */
  selectsByLabels: boolean
  /** Editing for a string whose content is another language. */
  inString(object: KubernetesObject, path: Path, context: CheckContext): StringEditing | undefined
  /** Refactorings for a path in the document. */
  refactorings(object: KubernetesObject, path: Path, context: CheckContext): Refactoring[]
  /** The initial content of new fields, by schema path ("rules.resources"). The lines are inserted below the key. */
  snippets(object: KubernetesObject): Readonly<Record<string, string>>
  /** Complete new objects, as snippets. */
  templates: readonly Template[]
  /** Names in the kind's objects that can be typed in a request. */
  requestNames(part: RequestPart, context: CheckContext): string[]
  /** The values that the kind's objects offer for a field of a request, those of the open object first. */
  requestValues(query: FieldQuery, context: CheckContext): RequestValue[]
  /** Whether Explain Match can start at an object of the kind. */
  answersRequests: boolean
  /** A few example requests for the object. */
  examples(object: KubernetesObject, context: CheckContext): Request[]
  /** Formats a short answer for the end of a line: "Metadata · rule 2 of 9". */
  answer(explanation: ExplanationDraft): string
  /** Inlay hints that explain empty and missing fields. They must not depend on other objects. */
  hints(object: KubernetesObject, context: CheckContext): Hint[]
}

/** A few words that are shown after a place: after the colon of a key. */
export interface Hint {
  at: Place
  label: string
  /** Plain text. */
  tooltip?: string
}

/** A refactoring. Its title describes the result. */
export interface Refactoring {
  title: string
  changes: readonly Change[]
  /** A new object to add after this one. */
  beside?: readonly { [key: string]: Json }[]
}

export interface Template {
  label: string
  /** Markdown. */
  documentation: string
  snippet: string
}

export interface Outline {
  name: string
  detail?: string
  /** The whole part. */
  at: Place
  /** What is selected when the user chooses it. */
  selection: Place
  children: Outline[]
}

interface FieldQuery {
  field: FieldId
  request: Request
  /** The object that is open in the editor, if it is of this kind. */
  object: KubernetesObject | undefined
}

/** A value that the files offer for a field of a request. */
export interface RequestValue {
  /** As a request line has it: "shop/(app=db)", "TCP 5432". */
  text: string
  /** Shown instead of `text`: "The internet". */
  label?: string
  /** The name by which the list is ranked, if it is not a part of `text`. */
  name?: string | undefined
  /** Where it comes from: "selected by db-policy". */
  detail?: string
  /** Other words that find it in the list: "logs" for pods/log. */
  keywords?: readonly string[]
  /** The other fields that choosing it changes. */
  sets?: FieldChanges
  /** For a destination with exactly one port: "TCP 6379". */
  onlyPort?: string | undefined
}

export type RequestPart = 'User' | 'Group' | 'Namespace'

/** The defaults for a kind that has only a schema. */
export const SCHEMA_ONLY: Editing = {
  hover: () => undefined,
  outline: () => [],
  values: () => [],
  keys: () => [],
  selectsByLabels: false,
  inString: () => undefined,
  refactorings: () => [],
  snippets: () => ({}),
  templates: [],
  requestNames: () => [],
  requestValues: () => [],
  answersRequests: true,
  examples: () => [],
  answer: ({ reason }) => reason().text,
  hints: () => [],
}

/** A string that is being written, with its path from the root of the document. */
interface ValueCursor {
  path: Path
  /** The marker at the cursor, which can appear in the values of the object. */
  mark: string
}

export interface ValueSuggestion {
  value: string
  /** It is a number, so it is written without quotes. */
  isNumber?: boolean
  detail?: string
  /** Markdown, computed only when needed. */
  documentation?: () => string
}

export interface KeySuggestion {
  key: string
  /** A few values for the new key, the most likely first. */
  values: readonly string[]
  detail?: string
  /** Markdown, computed only when needed. */
  documentation?: () => string
}

/** Editing features for a string whose content is another language. Offsets and spans refer to that content. */
export interface StringEditing {
  /** The Markdown for an offset, and its span. */
  hover(text: string, offset: number): { markdown: string; span: Span } | undefined
  /** Suggestions for the place of `mark` in the text. */
  completions(text: string, mark: string): StringCompletion[]
  /** The lines of a new string, as a snippet. */
  initial(): string
}

export interface StringCompletion {
  label: string
  detail?: string
  /** Markdown, computed only when needed. */
  documentation?: () => string
  /** The span that it replaces, on one line and including the mark. */
  span: Span
  newText: string
  /** The same with tab stops. */
  snippet?: string
}
