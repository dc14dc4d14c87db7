/** The release of a chart that rules run on. No problem may follow from what is only assumed about it. */
import { mayContainSupportedObject } from '../../analyzers/find-analyzer.ts'
import { analyzers } from '../../analyzers/index.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import { withText } from '../../objects/changed-tree.ts'
import { createObject } from '../../objects/object.ts'
import type { Deployment } from '../deployment.ts'
import { nameOf, type Resource } from '../kustomize/resource.ts'
import type { ChartDeployment, InstallableChart, ReleaseChoice } from './chart-deployment.ts'

export interface CheckedRelease {
  deployment: Deployment
  /** The arguments of --set that switch on the template. */
  switches: readonly string[]
  /** No one has chosen values for it. */
  hasDefaultValues: boolean
}

/** The template at `path` is checked even if the values switch it off, if it has a policy. */
export function* checkedRelease(chart: InstallableChart, choice: ReleaseChoice, path?: string): Task<CheckedRelease> {
  const release = yield* chart.deploy(choice)
  const template = release.silent.find(one => one.path === path && mayContainSupportedObject(one.text(), analyzers))
  const { deployment = release, set: switches = [] } = (template && (yield* release.withTemplate(template))) ?? {}
  const { namespace = choice.namespace, values = [], set = [] } = chart.definition
  return {
    deployment: namespace === undefined ? inAnyNamespace(deployment) : deployment,
    switches,
    hasDefaultValues: values.length + set.length === 0,
  }
}

/** Its objects are then like those of plain files without a namespace, which can be applied to any. */
const inAnyNamespace = memoizeByObject(
  (release: ChartDeployment): Deployment => ({
    ...release,
    resources: release.resources.map(one =>
      nameOf(one.object).namespace === release.namespace ? withoutNamespace(one) : one,
    ),
  }),
)

const withoutNamespace = ({ object, ...resource }: Resource): Resource => ({
  ...resource,
  object: createObject({ ...object, root: withText(object.root, ['metadata', 'namespace'], '') }),
})
