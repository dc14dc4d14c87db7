/** Reads the flags of a helmfile command from its text. */

import type { ChartFile } from '../../helm/model/types.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'

type Flag = [name: string, value: string]

export interface PassedFlags {
  file: ChartFile
  flags: readonly Flag[]
  /** The sets of literal variables that a command runs with. Undefined for the definition of a variable. */
  variables?: readonly ReadonlyMap<string, string>[] | undefined
  /** It changes if a flag can change. */
  text: string
}

const FLAG =
  /(?<![\w-])(?:-([efln])|--(file|environment|selector|namespace|(?:state-values-)?set(?:-\w+)?|state-values-file|values|post-renderer|(?:sync-)?args))(?:=|["']?,?[\s\\]+)("[^"]*"|'[^']*'|[^\s"')]+(?:"[^"]*"|'[^']*')?[^\s"')]*)/g

/** `isForHelm` is set for the arguments that helmfile hands to Helm. A variable that follows no flag can be any flag. */
export function readHelmfileFlags(text: string, isForHelm = false): Flag[] {
  const longNames: Record<string, string> = {
    e: 'environment',
    f: isForHelm ? 'values' : 'file',
    l: 'selector',
    n: 'namespace',
  }
  const flags = [...text.matchAll(FLAG)].flatMap(([, short = '', long, written = '']): Flag[] => {
    const name = long ?? longNames[short] ?? ''
    if (isForHelm && /^(?:selector|namespace)$/.test(name)) return []
    return name.endsWith('args') ? readHelmfileFlags(written, true) : [[name, written.replace(/["']/g, '')]]
  })
  return isForHelm && /(?<!(?:^|[\s"'])-[\w-]{1,40} +)(?<![^\s"'])\ue000/.test(text)
    ? [...flags, ['values', PLACEHOLDER]]
    : flags
}

export const listFlagValues = ({ flags }: PassedFlags, wanted: string): string[] =>
  flags.flatMap(([name, value]) => (name === wanted ? value : []))
