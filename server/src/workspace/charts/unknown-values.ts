/** Marks the objects of a release that unknown values can change, however the chart is installed. */

import type { Doubt } from '../../api/doubt.ts'
import { type Gap, type GapInput, IN_TARGET, scopeOfDestination } from '../../cluster/gap.ts'
import type { Origin } from '../../helm/model/types.ts'
import { elidePlaceholders } from '../../yaml/placeholder.ts'
import { type Build, withUnknownChange } from '../targets/resource.ts'

/** A source of values that could not be read. */
export interface UnknownValues {
  /** "Secret shop/values" */
  title: string
  /** Default: the files do not show what `title` has. */
  doubt?: Doubt | undefined
  origin?: Origin | undefined
  /** The kinds that it can change, add or remove. Default: all. */
  kinds?: readonly string[] | undefined
  /** Its entry of `assumeEmpty`. A missing file has none. */
  name?: string | undefined
  /** The fields in which its gap differs from the other ones of the release. */
  ownFields?: Partial<Gap> | undefined
}

export interface UnknownValuesOfRelease {
  /** "HelmRelease shop/db" */
  title: string
  namespace: string
  unknown: readonly UnknownValues[]
  /** What a diff compares to see whether these values changed. */
  unknownInputs: readonly GapInput[]
}

export function withUnknownValues<T extends Build>(build: T, release: UnknownValuesOfRelease): T {
  const { unknown } = release
  if (unknown.length === 0) return build
  const findSource = (kind = '') => unknown.find(({ kinds }) => kinds?.includes(kind) ?? true)
  return {
    ...build,
    resources: build.resources.map(resource => {
      const source = findSource(resource.object.kind)
      return source
        ? withUnknownChange(resource, source.title, source.doubt && { ...source.doubt, origin: source.origin })
        : resource
    }),
    gaps: [
      ...unknown.map(source => toValuesGap(source, findSource(source.kinds?.[0]) ?? source, release)),
      ...build.gaps,
    ],
  }
}

const toValuesGap = (
  { title, kinds, name, doubt, origin, ownFields }: UnknownValues,
  first: UnknownValues,
  release: UnknownValuesOfRelease,
): Gap => ({
  id: `values ${release.title} ${title}`,
  title: `the values of ${release.title}`,
  subject: release.title,
  ...(doubt ?? { about: elidePlaceholders(title) }),
  origin,
  cause: { type: 'values', title: first.title },
  name,
  scope:
    kinds?.length === 0
      ? { ...IN_TARGET, kinds }
      : { ...scopeOfDestination(release.namespace), ...(kinds && { kinds }) },
  inputs: release.unknownInputs,
  ...(kinds?.length === 0 && { isOnlyForDiff: true }),
  ...ownFields,
})
