import { createReader } from '../../../../objects/struct-reader.ts'
import { deref, fieldOf, fieldsOf } from '../../../../yaml/fields.ts'
import type { Path } from '../../../../yaml/path.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import type { Node } from '../../../../yaml/tree.ts'
import type { ApiServer } from '../model.ts'

/** An argument of kubeadm. `at` is the path of its value. */
interface ExtraArgument {
  name: string
  value: ReturnType<typeof deref>
  path: Path
  at: Path
  /** The item is a plain string such as "--flag=value", instead of a name and a value. */
  isWord?: boolean
}

/**
 * Reads kubeadm's extraArgs. Accepts both the list and the mapping format, so that the wrong format causes one
 * diagnostic and no follow-up errors. `asList` is the expected format.
 */
export function readExtraArgs(
  extraArgs: Node | undefined,
  path: Path,
  asList: boolean,
): Pick<ApiServer, 'arguments' | 'misread' | 'incomplete'> {
  if (extraArgs?.type !== 'sequence' && extraArgs?.type !== 'mapping')
    return { arguments: [], misread: [], incomplete: createReader(extraArgs, path).incomplete() }
  const entries: ExtraArgument[] =
    extraArgs.type === 'sequence'
      ? extraArgs.items.map(({ value }, i) => readItem(deref(value), [...path, i]))
      : fieldsOf(extraArgs).all.map(({ key, value }) => ({
          name: key,
          value: deref(value),
          path: [...path, key],
          at: [...path, key],
        }))
  const formatErrors: ApiServer['misread'] =
    asList === (extraArgs.type === 'sequence')
      ? entries
          .filter(({ value, isWord }) => isWord || !isString(value))
          .map(({ path, at: valuePath, isWord }) =>
            isWord ? { path, wanted: 'entry' } : { path: valuePath, wanted: 'string' },
          )
      : [{ path, wanted: asList ? 'list' : 'mapping' }]
  return {
    arguments: entries.map(({ name, value, path, at: valuePath }) => ({
      text: `--${name}=${textOf(value)}`,
      path,
      withValue: value => ({ op: 'set', path: valuePath, value }),
    })),
    misread: formatErrors,
    incomplete: extraArgs.open || entries.some(({ name }) => name === ''),
  }
}

function readItem(item: Node | undefined, path: Path): ExtraArgument {
  const value = item?.type === 'mapping' ? deref(fieldOf(item, 'value')?.value) : undefined
  const isWord = textOf(item) !== '' && !hasPlaceholder(textOf(item))
  return { isWord, name: createReader(item, path).text('name'), value, path, at: [...path, 'value'] }
}

const textOf = (node: Node | undefined): string =>
  node?.type === 'scalar' && (node.value !== null || hasPlaceholder(node.text)) ? node.text : ''

/** kubeadm reads null as "". */
const isString = (node: Node | undefined): boolean =>
  !node ||
  (node.type === 'scalar' && (node.value === null || typeof node.value === 'string' || hasPlaceholder(node.text)))
