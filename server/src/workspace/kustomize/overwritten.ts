import type { Finding } from '../../analyzers/finding.ts'
import { groupBy } from '../../base/group-by.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { Path } from '../../yaml/path.ts'
import { nameOf } from './resource.ts'

/** For each object of a file that all overlays change: the paths that each of them writes. */
export type Overwritten = ReadonlyMap<string, readonly (readonly Path[] | 'unknown')[]>

/** `built`: the objects of one file in all overlays, each with its key in the file. */
export const findOverwritten = (built: readonly { key: string; object: KubernetesObject }[]): Overwritten =>
  new Map(
    [...groupBy(built, ({ key }) => key)]
      .map(([key, all]) => [key, all.map(({ object }) => writtenIn(object))] as const)
      .filter(([, all]) => all.every(paths => paths.length > 0)),
  )

const writtenIn = ({ changedBy, patches = [] }: KubernetesObject) =>
  changedBy === undefined ? patches.map(({ path }) => path) : 'unknown'

export const keyInFile = (kind: string | undefined, name: string | undefined): string => `${kind} ${name}`

/** A base can have a placeholder such as "cidr: PATCH_ME". It is only an error if someone applies the base alone. */
export function unlessOverwritten(
  finding: Finding,
  object: KubernetesObject,
  overwritten: Overwritten | undefined,
): Finding {
  if (finding.severity !== 'error') return finding
  const own = finding.at.path.slice(object.path.length)
  const overlaps = (path: Path) => own.length > 0 && path.every((step, i) => i >= own.length || step === own[i])
  const isChanged = overwritten
    ?.get(keyInFile(object.kind, nameOf(object).name))
    ?.every(paths => (paths === 'unknown' ? finding.rule === 'apiserver/invalid' : paths.some(overlaps)))
  return isChanged
    ? { ...finding, severity: 'warning', message: `${finding.message} The overlays may replace this.` }
    : finding
}
