/** Reads which keys the flags of a command line set. Their values are unknown, because only some runs may get them. */

import { RenderError } from '../../helm/model/failure.ts'
import { parseSetArgument } from '../../helm/model/set-argument.ts'
import { attempt } from '../attempt.ts'
import { formatKeys, listDifferences } from '../outcomes.ts'
import type { Unknown } from '../plan.ts'
import { locateText } from '../unevaluated-text.ts'
import type { PassedFlags } from './passed-flags.ts'
import type { Scope } from './render.ts'
import { addInput } from './render.ts'
import { describePath } from './values-files.ts'
import { readChartValuesFile } from './yaml-values.ts'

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
