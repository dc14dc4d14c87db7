/** The declaration of an option. Parsing, help and shell completion are all generated from it. */
export interface Option {
  short?: string
  /** A second long name. */
  alias?: string
  /** The placeholder in the help, such as FILE. An option without `value` and `choices` is a switch. */
  value?: string
  choices?: readonly string[]
  /** The option can be repeated. Several choices can also be separated by commas. */
  multiple?: boolean
  /** Shells complete the value as a file name, and the command gets it normalized. */
  isPath?: boolean
  /** The path is not normalized, because its spelling has a meaning. */
  isVerbatim?: boolean
  description: string
}

/** Options by their long name, in the order of the help. */
export type Options = Readonly<Record<string, Option>>

type Text<O> = O extends { choices: readonly (infer Choice)[] } ? Choice : string
type Texts<O> = O extends { multiple: true } ? Text<O>[] : Text<O>
type Value<O> = O extends { value: string } | { choices: readonly string[] } ? Texts<O> : boolean

/** A parsed command line. The values of --filename are the first positionals. */
export interface CliArguments<T extends Options> {
  values: { -readonly [Name in keyof T]?: Value<T[Name]> }
  positionals: string[]
}

export const takesValue = ({ value, choices }: Option): boolean => (value ?? choices) !== undefined

/** All spellings of an option: "-o", "--format", "--output". */
export const listSpellings = (name: string, { short, alias }: Option): string[] => [
  ...(short ? [`-${short}`] : []),
  `--${name}`,
  ...(alias ? [`--${alias}`] : []),
]

export const HELP_OPTION = { help: { short: 'h', description: 'Show this help.' } } as const
