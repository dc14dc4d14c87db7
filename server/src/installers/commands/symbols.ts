/**
 * Unknown values in the words of a command. Each is a marker without spaces or quotes, so it survives make's expansion,
 * the shell's parser and word splitting. A job is evaluated again for each value that a marker can have.
 */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { collapsePlaceholders, PLACEHOLDER } from '../../yaml/placeholder.ts'

/** Values of variables and arms of branches that one evaluation assumes. */
export type Choices = Readonly<Record<string, string>>

export interface SplitOption {
  /** It identifies the plan, as in deploy.sh@prod. It is the chosen value, or "then" or "else". */
  suffix: string
  /** It replaces `suffix` if the chosen value may be secret. */
  safeSuffix?: string | undefined
  /** True if the chosen value has several words. It can then add --set, wherever it is used. */
  mayAddFlags?: boolean | undefined
  choices: Choices
}

/** The ways to decide something unknown. An exhaustive split, such as a matrix, is made wherever its value is used. */
export interface Split {
  options: readonly SplitOption[]
  isEager?: boolean | undefined
  /** True if the value is needed for --set, so that it may be secret. */
  isForSet?: boolean | undefined
}

export interface UnknownValue {
  /** Equal keys have equal values. */
  key: string
  /** It is printed, so it contains no value. */
  title: string
  /** The variable that has this value, if the key does not name it. */
  name?: string | undefined
  /** The default, as in ${X:-default}. */
  fallback?: string | undefined
  /** True if the file also works when the caller does not pass it. */
  isOptional?: boolean | undefined
  /** The values that different branches assign. */
  branches?: readonly string[] | undefined
  split?: Split | undefined
}

/** Absolute paths start with one of these: the repository's root, the file's folder, or the folder where it is run. */
export const ROOT = '/\ue012'
export const HERE = '/\ue013'
export const START = '/\ue014'

export const MARKER = /\ue010\d+\ue011/g

export const isKnown = (text: string): boolean => !text.includes('\ue010')
export const toPlaceholders = (text: string): string => collapsePlaceholders(text.replace(MARKER, PLACEHOLDER))
export const splitWords = (text: string): string[] => text.split(/\s+/).filter(word => word !== '')

/** The variable or expression that has an unknown value, without its dollar sign and brackets. */
export const nameVariable = ({ name, key }: UnknownValue): string => name ?? key.replace(/^\$[({]?|[)}]$/g, '')

/** Limits the work for one file. */
export class Budget {
  private steps: number
  private depth = 0

  constructor(textLength: number) {
    this.steps = 200_000 + 30 * textLength
  }

  spend(steps: number): void {
    this.steps -= steps
    if (this.steps < 0) throw new RangeError('too many steps')
  }

  nest<T>(work: () => T): T {
    this.spend(1)
    if (this.depth > INPUT_LIMITS.helmCommands.depth) throw new RangeError('nested too deeply')
    this.depth++
    try {
      return work()
    } finally {
      this.depth--
    }
  }
}

export class Symbols {
  readonly choices: Choices
  readonly budget: Budget
  private readonly values = new Map<string, UnknownValue>()
  private readonly markers = new Map<string, string>()

  constructor(choices: Choices, budget: Budget) {
    this.choices = choices
    this.budget = budget
  }

  chosen(key: string): string | undefined {
    return Object.hasOwn(this.choices, key) ? this.choices[key] : undefined
  }

  /** Returns the chosen value, or else a marker. */
  create(value: UnknownValue): string {
    const identity = JSON.stringify([value.key, value.title, value.fallback, value.isOptional, value.split?.options[0]])
    this.budget.spend(identity.length / 64)
    const known = this.chosen(value.key) ?? this.markers.get(identity)
    if (known !== undefined) return known
    const marker = `\ue010${this.values.size}\ue011`
    this.values.set(marker, value)
    this.markers.set(identity, marker)
    return marker
  }

  variable(name: string, fallback?: string): string {
    return this.create({ key: `$${name}`, title: `$${name}`, fallback })
  }

  optional(name: string, fallback?: string): string {
    return this.create({ key: `$${name}`, title: `$${name}`, fallback, isOptional: true })
  }

  /** The result of a command or an expression, whose source can contain a secret. */
  computed(source: string, title = 'the output of a command', name = ''): string {
    return this.create({ key: `(${this.describe(source)})`, title, name })
  }

  /** The unknown value, if the text is nothing else. */
  sole(text: string): UnknownValue | undefined {
    return this.values.get(text)
  }

  list(text: string): UnknownValue[] {
    return (text.match(MARKER) ?? []).flatMap(marker => this.values.get(marker) ?? [])
  }

  /** Replaces markers with their defaults. */
  withDefaults(text: string): string {
    return text.replace(MARKER, marker => {
      const fallback = this.values.get(marker)?.fallback
      return fallback === undefined ? marker : this.limit(this.budget.nest(() => this.withDefaults(fallback)))
    })
  }

  /** A text that does not depend on the numbers of the markers. */
  describe(text: string): string {
    return text.replace(
      MARKER,
      marker => `<${this.values.get(marker)?.key.slice(0, INPUT_LIMITS.helmCommands.valueLength / 10)}>`,
    )
  }

  /** Stops the growth of a variable that is doubled again and again. */
  limit(text: string): string {
    this.budget.spend(text.length / 64)
    return text.length > INPUT_LIMITS.helmCommands.valueLength ? this.computed('too long', 'a very long value') : text
  }
}
