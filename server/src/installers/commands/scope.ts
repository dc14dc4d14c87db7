/** The variables of a shell or of make, and what is known about them after a branch with an unknown condition. */

import { isKnown, MARKER, type Split, type Symbols } from './symbols.ts'

/** The items of an array. Any other variable has one item. */
type Value = readonly string[]
type Changes = Map<string, Value | undefined>

/** An undecided branch. Its split has one option for each arm, unless it is eager. */
interface Fork extends Split {
  key: string
  /** True for the success of a command in `a && b`, and for the first round of a loop. */
  isExpected?: boolean
}

/** The result of a test. */
export type Condition = boolean | Fork

export const negate = (condition: Condition): Condition =>
  typeof condition === 'boolean'
    ? !condition
    : { ...condition, options: condition.isEager ? condition.options : condition.options.toReversed() }

export const asExpected = (condition: Condition): Condition =>
  typeof condition === 'boolean' ? condition : { ...condition, isExpected: true }

const isArgument = (key: string | undefined): boolean => /^\$(?:\d+|OPTARG)$/.test(key ?? '')

/** A file of variables such as .env or settings.conf, unlike a library or a profile. */
export const SETTINGS_FILE = /(?:env|vars|conf|settings)[^/]*$/i

export class Scope {
  readonly symbols: Symbols
  /** The undecided branches around the current command. */
  guards: readonly { fork: Fork; arm: number }[] = []
  private readonly values: Changes = new Map()
  /** An undo log, because a copy of all variables for each branch would take quadratic time. */
  private readonly log: [string, Value | undefined][] = []

  constructor(symbols: Symbols) {
    this.symbols = symbols
  }

  items(name: string): Value | undefined {
    return this.values.get(name)
  }

  get(name: string): string | undefined {
    return this.values.get(name)?.[0]
  }

  set(name: string, value: string | Value | undefined): void {
    this.log.push([name, this.values.get(name)])
    const items = typeof value === 'string' ? [value] : value
    this.values.set(
      name,
      items?.map(item => this.symbols.limit(item)),
    )
    this.symbols.budget.spend(items?.length ?? 1)
  }

  /** After a write that is not read, each plain value is only a default: it counts in names and paths, but not in --set. */
  doubt(isWritten: (name: string) => boolean = name => /^[A-Za-z]/.test(name)): void {
    for (const [name, items] of [...this.values])
      if (items?.length === 1 && /^[\w./-]+$/.test(items[0] ?? '') && isWritten(name))
        this.set(name, this.symbols.variable(name, items[0]))
  }

  /** Describes code that is not evaluated, together with all that it can read: variables, defaults and matrices. */
  describeWith(code: string): string {
    const variables = [...this.values].filter(([, value]) => value).map(([name, value]) => `${name}=${value}`)
    const text = [code, ...variables.sort()].join('\n')
    const sources = this.symbols.list(text).map(({ fallback, split }) => [fallback, split?.isEager && split.options])
    this.symbols.budget.spend(variables.length + text.length / 64)
    return this.symbols.describe(text + JSON.stringify(sources))
  }

  /** Runs `work`, undoes its assignments, and returns them. */
  isolate(work: () => void): Changes {
    const start = this.log.length
    const changes: Changes = new Map()
    try {
      work()
    } finally {
      for (const [name, previous] of this.log.splice(start).reverse()) {
        if (!changes.has(name)) changes.set(name, this.values.get(name))
        this.values.set(name, previous)
      }
    }
    return changes
  }

  /** A condition that the files do not decide. Tests with the same source and operands have the same result. */
  unknown(source: string, operands: readonly string[] = [], equals?: { key: string; value: string }): Condition {
    const key = `if ${this.symbols.describe([source, ...operands].join(' '))}`
    const chosen = this.symbols.chosen(key)
    if (chosen !== undefined) return chosen === 'then'
    const eager = this.symbols.list(operands.join('')).find(value => value.split?.isEager)?.split
    if (eager) return { key, ...eager }
    const then = {
      suffix: equals?.value ?? 'then',
      choices: { [key]: 'then', ...(equals && { [equals.key]: equals.value }) },
    }
    return { key, options: [then, { suffix: 'else', choices: { [key]: 'else' } }] }
  }

  equals(left: string, right: string): Condition {
    if (isKnown(left + right)) return left === right
    const [variable, value] = isKnown(left) ? [right, left] : [left, right]
    const key = isKnown(value) && /^\w/.test(value) ? this.symbols.sole(variable)?.key : undefined
    return this.unknown('=', [variable, value], key === undefined ? undefined : { key, value })
  }

  /** An arm returns false if the commands after the branch are not reached from it. Returns whether any reaches them. */
  branch(condition: Condition, then: () => boolean, otherwise: () => boolean = () => true): boolean {
    if (typeof condition === 'boolean') return condition ? then() : otherwise()
    const outer = this.guards
    const arms = [then, otherwise].flatMap((run, arm) => {
      let continues = true
      this.guards = [...outer, { fork: condition, arm }]
      try {
        const changes = this.isolate(() => {
          continues = this.symbols.budget.nest(run)
        })
        return continues ? [{ changes, arm }] : []
      } finally {
        this.guards = outer
      }
    })
    for (const name of new Set(arms.flatMap(({ changes }) => [...changes.keys()]))) {
      const values = arms.map(({ changes }) => (changes.has(name) ? changes.get(name) : this.items(name)))
      this.set(name, values.length === 1 ? values[0] : this.merge(name, values[0], values[1], condition))
    }
    const implied = arms.length === 1 && !condition.isEager ? condition.options[arms[0]?.arm ?? 0]?.choices : undefined
    for (const [key, value] of Object.entries(implied ?? {})) this.set(`=${key}`, value)
    return arms.length > 0
  }

  /** Replaces the variables that can only have one value here, because the script exits for any other. */
  withImplied(text: string): string {
    return text.replace(MARKER, marker => {
      const value = this.get(`=${this.symbols.sole(marker)?.key}`)
      return value !== undefined && isKnown(value) ? value : marker
    })
  }

  private merge(name: string, a: Value | undefined, b: Value | undefined, fork: Fork): Value | undefined {
    if (a?.join('\0') === b?.join('\0')) return a
    const { symbols } = this
    // A variable for optional flags is often not initialized.
    const unset = /^\s*-|^\s/.test((a ?? b)?.[0] ?? '') ? [] : [symbols.variable(name)]
    const [first, second] = [a ?? unset, b ?? unset]
    const oneOf = (...branches: string[]): string =>
      symbols.create({
        key: `{${symbols.describe(branches.join('|'))}}`,
        title: `$${name}`,
        name,
        branches,
        split: fork,
      })
    if (first.length !== 1 || second.length !== 1) {
      const differing = first.findIndex((item, i) => item !== second[i])
      const shared = differing < 0 ? first.length : differing
      return [...first.slice(0, shared), oneOf(first.slice(shared).join(' '), second.slice(shared).join(' '))]
    }
    const [x = '', y = ''] = [first[0], second[0]]
    const fallback = this.findDefault(name, x, y, fork) ?? this.findDefault(name, y, x, fork)
    if (fallback !== undefined) return [symbols.variable(name, fallback || undefined)]
    const before = this.get(name)?.trimEnd() ?? ''
    const isAppended = before !== '' && [x, y].every(text => `${text} `.startsWith(`${before} `))
    return [isAppended ? `${before} ${oneOf(x.slice(before.length), y.slice(before.length))}` : oneOf(x, y)]
  }

  /** A value that only an option of the script replaces is a default, and so is one that is assigned if none is set. */
  private findDefault(name: string, passed: string, assigned: string, fork: Fork): string | undefined {
    const value = this.symbols.sole(passed)
    const isOwn = value?.key === `$${name}`
    if (isOwn && (value.fallback === assigned || fork.key === `if = <$${name}> `)) return assigned
    return isArgument(value?.key) && !this.symbols.sole(assigned)?.branches ? assigned : undefined
  }
}
