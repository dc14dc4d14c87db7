/** Handles the objects of a chart that make a controller create further ones, such as HelmReleases. */

import { listAnd } from '../../base/wording.ts'
import { type Gap, scopeOfDestination } from '../../cluster/gap.ts'
import type { Chart } from '../../helm/render/chart.ts'
import { formatKindAndName } from '../../objects/changes.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { readSpec, structAt } from '../../objects/struct-reader.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { deployerKindOf } from '../files/deployers.ts'
import { listGenerationGaps } from '../targets/generated-objects.ts'
import { readObjectName } from '../targets/resource.ts'
import { nameObjectSource } from '../targets/source-name.ts'
import type { ReleaseBuild } from './install.ts'

/**
 * Adds a gap for each such object. An entry point follows the objects of its releases, but nothing follows those of a
 * chart that is a target by itself. `set` has the --set arguments of the release.
 */
export function withGapsOfInstallers(build: ReleaseBuild, chart: Chart, set: readonly string[]): ReleaseBuild {
  const gaps = build.resources
    .filter(({ optional }) => optional === undefined)
    .flatMap(({ object }) =>
      deployerKindOf(object) ? toApplicationGap(object, chart, set) : object.memo(listGenerationGaps),
    )
  return gaps.length > 0 ? { ...build, gaps: [...build.gaps, ...gaps] } : build
}

function toApplicationGap(object: KubernetesObject, chart: Chart, set: readonly string[]): Gap {
  const spec = readSpec(object)
  const title = formatKindAndName(object)
  const values = set.length > 0 ? ` with ${listAnd(set.toSorted())}` : ''
  return {
    id: `printed ${title}`,
    title: `the objects of ${title}`,
    subject: title,
    about: `what chart ${chart.name} installs through it${values}`,
    cause: { type: 'unsupported' },
    scope: scopeOfDestination(spec.text('targetNamespace') || structAt(spec, 'destination').text('namespace')),
    object,
    inputs: [{ name: '', node: nodeAt(object.root, ['spec']) }],
    name: nameObjectSource(object),
    applicationName: readObjectName(object).name,
  }
}
