/** Reads the command-line flags of a container, as Go's flag package would. */
import type { StructReader } from '../objects/struct-reader.ts'
import type { Path } from '../yaml/path.ts'

export interface Flag {
  /** With its dashes. */
  name: string
  /** What follows the first "="; undefined if the flag is bare. */
  value: string | undefined
  nextWord: string
  /** The item of `command` or `args` that has the flag. */
  path: Path
}

const API_SERVER_FLAG = /kube-?config|^--?master$/i

const ELECTION_FLAG = /^--?(?:leader-elect|leader-election|enable-leader-election)$/

const TRUE_VALUES = ['1', 't', 'T', 'true', 'TRUE', 'True']
const FALSE_VALUES = ['0', 'f', 'F', 'false', 'FALSE', 'False']

/** Lists the flags in `command` and `args`, also those in a command line for a shell. */
export function readFlags(container: StructReader): Flag[] {
  const words = ['command', 'args'].flatMap(key =>
    container
      .texts(key)
      .flatMap((text, index) => splitWords(text).map(word => ({ word, path: [...container.path, key, index] }))),
  )
  return words.flatMap(({ word, path }, index) => {
    if (!word.startsWith('-')) return []
    const [name = '', ...parts] = word.split('=')
    const value = parts.length > 0 ? parts.join('=') : undefined
    return [{ name, value, nextWord: words[index + 1]?.word ?? '', path }]
  })
}

/** A list such as "A=true, B=false" stays one word. */
const splitWords = (text: string): string[] => text.replace(/,\s+/g, ',').split(/\s+/)

/** Like Go's strconv.ParseBool; undefined for any other text. */
export function parseGoBool(text: string | undefined = ''): boolean | undefined {
  if (TRUE_VALUES.includes(text)) return true
  return FALSE_VALUES.includes(text) ? false : undefined
}

/** Finds the flag that enables leader election. Of repeated flags, the last one counts. */
export function findElectionFlag(container: StructReader): Flag | undefined {
  const flag = readFlags(container).findLast(({ name }) => ELECTION_FLAG.test(name))
  return flag && parseGoBool(flag.value ?? 'true') ? flag : undefined
}

/** Replaces "$(NAME)" with the value of that variable; undefined if the container does not show it. */
export function expandVariable(text: string, container: StructReader, podNamespace: string): string | undefined {
  if (!text.includes('$')) return text
  const variable = container.structs('env').findLast(entry => `$(${entry.text('name')})` === text)
  const fieldPath = variable?.struct('valueFrom')?.struct('fieldRef')?.text('fieldPath')
  return fieldPath === 'metadata.namespace' ? podNamespace : variable?.optionalText('value')
}

/** Checks whether a container overrides the in-cluster configuration, and so may use another identity or API server. */
export const hasKubeconfig = (container: StructReader): boolean =>
  readFlags(container).some(({ name }) => API_SERVER_FLAG.test(name)) ||
  container.structs('env').some(variable => variable.text('name') === 'KUBECONFIG')
