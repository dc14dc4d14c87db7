import type { Terminal } from '../terminal/terminal.ts'
import type { CliArguments, Options } from './declaration.ts'

/** 0 or 1 as the command defines them, 2 if the command failed. */
export type ExitStatus = 0 | 1 | 2

/** A subcommand: the word after `whichrule`. */
export interface Command<T extends Options = Options> {
  name: string
  /** One line for the list of commands. */
  summary: string
  /** Whole command lines. The help starts with them. */
  examples: readonly string[]
  /** The forms of the arguments. */
  usage: readonly string[]
  /** Paragraphs of the help. */
  notes?: readonly string[]
  options: T
  exitStatus: string
  /** The arguments that shells complete. Default: paths. */
  listWords?(): readonly string[]
  run(args: CliArguments<T>, terminal: Terminal): Promise<ExitStatus> | ExitStatus
}

/** The command cannot run: reported on stderr, with an empty stdout and exit status 2. */
export class CommandError extends Error {
  /** Lines after the message. */
  readonly details: string
  /** The message for a target in the configuration file, where a key such as "helm" replaces the option "--helm". */
  readonly configMessage: string

  /** With `startsWithOption`, the message starts with the name of an option without its dashes. */
  constructor(message: string, details = '', { startsWithOption = false } = {}) {
    super(startsWithOption ? `--${message}` : message)
    this.details = details
    this.configMessage = message
  }
}

/** An input does not exist. In a diff, an input that only one version lacks is a change, not an error. */
export class MissingError extends CommandError {}

/** Handles a missing input, given as the user typed it. Unless the handler throws, the input is skipped. */
export type OnMissing = (input: string, error: MissingError, isConfigured?: boolean) => void

export function unlessMissing<T>(input: string, find: () => T[], onMissing: OnMissing | undefined): T[] {
  try {
    return find()
  } catch (error) {
    if (!onMissing || !(error instanceof MissingError)) throw error
    onMissing(input, error)
    return []
  }
}
