/** The table of installers. The entries of each tool are in tools/. */

import { createManifests } from './app.ts'
import { inFolder } from './files.ts'
import { APP, type Installer } from './model.ts'
import { APPLICATION_SET_INSTALLERS } from './tools/argo-application-sets.ts'
import { ARGO_APPLICATION_INSTALLERS } from './tools/argo-applications.ts'
import { COMMAND_INSTALLERS } from './tools/commands.ts'
import { FLUX_INSTALLERS } from './tools/flux.ts'
import { FLUX_RELEASE_INSTALLERS } from './tools/flux-releases.ts'
import { HELM_INSTALLERS } from './tools/helm.ts'
import { KUSTOMIZE_INSTALLERS } from './tools/kustomize.ts'

export const INSTALLERS: Record<string, Installer> = {
  plain: { features: ['local'], createFiles: state => inFolder(APP, createManifests(state)) },
  ...KUSTOMIZE_INSTALLERS,
  ...HELM_INSTALLERS,
  ...COMMAND_INSTALLERS,
  ...FLUX_INSTALLERS,
  ...FLUX_RELEASE_INSTALLERS,
  ...ARGO_APPLICATION_INSTALLERS,
  ...APPLICATION_SET_INSTALLERS,
}
