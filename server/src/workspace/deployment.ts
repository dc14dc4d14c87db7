import type { DeploymentSummary } from '../api/deployment.ts'
import type { Build } from './kustomize/resource.ts'

/** Objects that are applied together. */
export interface Deployment extends Build {
  source: DeploymentSummary['source']
  /** Its name if the user gave it one. Otherwise its folder, or one file if those of a folder repeat objects. */
  path: string
  /** The paths of the files that it is built from. */
  files: ReadonlySet<string>
  /** What the files do not say, and the build takes for granted. */
  assumptions: readonly string[]
}
