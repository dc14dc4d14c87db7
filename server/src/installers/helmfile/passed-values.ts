/** Reads which keys the flags of a command line set. Their values are unknown, because only some runs may get them. */

import { RenderError } from '../../helm/model/failure.ts'
import { parseSetArgument } from '../../helm/model/set-argument.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import { attempt } from '../attempt.ts'
import { formatKeys, listDifferences } from '../outcomes.ts'
import type { Unknown } from '../plan.ts'
import { locateText } from '../unevaluated-text.ts'
import type { Scope } from './render.ts'
import { addInput } from './render.ts'
import { describePath } from './values-files.ts'
import { readChartValuesFile } from './yaml-values.ts'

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

/** The keys of a --set argument, up to a list index. Undefined if they can be any. */
export function listSetKeys(text: string): string[] | undefined {
  const paths = parseSetArgument(text, true)?.map(({ path }) =>
    path.map(step => (typeof step === 'string' ? step : '.')),
  )
  return paths && formatKeys(paths)
}

/** The folder in which a command runs is unknown, so a path can start at the helmfile, or at or above the caller. */
function readFileKeys(scope: Scope, caller: string, path: string) {
  const { lookup, folder } = scope
  const starts = [folder, ...caller.split('/').map((_, count, steps) => steps.slice(0, count).join('/'))]
  const files = [...new Set(starts.flatMap(start => lookup.fileAt(lookup.join(start, path)) ?? []))]
  for (const file of files) addInput(scope, file)
  const contents = files.map(file => attempt(() => readChartValuesFile(file)))
  const paths = contents.flatMap(values => (values instanceof RenderError ? [[]] : listDifferences(values, undefined)))
  return { keys: files.length > 0 ? formatKeys(paths) : undefined, text: files.map(file => file.text()).join('\n') }
}

/** Returns one source for each flag that sets state values, or else for each that sets the values of releases. */
export const listPassedValues = (scope: Scope, { file, flags, text }: PassedFlags, isForState: boolean): Unknown[] =>
  flags
    .filter(
      ([name]) => !/^(?:file|environment|selector|namespace)$/.test(name) && name.startsWith('state') === isForState,
    )
    .map(([name, value]) => {
      const isSet = name.includes('set')
      const read = isSet ? { keys: listSetKeys(value), text: '' } : readFileKeys(scope, file.path, value)
      const title = `the flag --${name}${isSet ? '' : ` ${describePath(value)}`}`
      return {
        title,
        origin: locateText(file, isSet ? value.replace(/=.*/s, '=') : value, `--${name}`),
        text: text + read.text,
        keys: read.keys,
        affectsAllObjects: name === 'post-renderer',
      }
    })
