/** Recognizes deployers: the Flux, Argo CD and Kyverno objects that make a controller apply more objects. */

import { isProgramFileName, isTerraformModuleFile, isTerragruntFile, toTypedPath } from '../../base/file-names.ts'
import { needsHclParser } from '../../base/terraform-resources.ts'
import { HELM_IN_YAML } from '../../installers/commands/yaml-code.ts'
import { readHelmfileCalls } from '../../installers/helmfile/command-lines.ts'
import { listLocalSources } from '../../installers/terraform/modules.ts'
import { readScriptVariables } from '../../installers/terraform/outside-variables.ts'
import type { KubernetesObject } from '../../objects/object.ts'

const GROUPS = {
  Kustomization: 'kustomize.toolkit.fluxcd.io',
  FluxInstance: 'fluxcd.controlplane.io',
  HelmRelease: 'helm.toolkit.fluxcd.io',
  Application: 'argoproj.io',
  ApplicationSet: 'argoproj.io',
} as const

export const isDeployerKind = (kind: string): kind is keyof typeof GROUPS => Object.hasOwn(GROUPS, kind)

/**
 * Returns the kind of a Flux or Argo CD object that applies other objects. Returns undefined for other kinds and for
 * embedded objects.
 */
export function deployerKindOf({
  apiVersion,
  kind = '',
  outerPath,
}: KubernetesObject): keyof typeof GROUPS | undefined {
  return outerPath.length === 0 && isDeployerKind(kind) && apiVersion?.startsWith(`${GROUPS[kind]}/`) ? kind : undefined
}

/** Names the tool that reconciles a Flux or Argo CD object. */
export const nameGitOpsTool = ({ apiVersion }: KubernetesObject): string =>
  apiVersion?.startsWith(`${GROUPS.Application}/`) ? 'Argo CD' : 'Flux'

/** A text prefilter for Flux Kustomizations, FluxInstances, Applications and ApplicationSets. */
export const mayHaveEntryPoint = (text: string): boolean =>
  text.includes('kustomize.toolkit.fluxcd.io/v') ||
  (text.includes('fluxcd.controlplane.io/v') && text.includes('FluxInstance')) ||
  (text.includes('argoproj.io/v') && /kind["']?: *["']?Application/.test(text))

/** Like `mayHaveEntryPoint`, but also matches the other kinds of Flux and Argo CD, and Kyverno generate rules. */
export const mayHaveDeployer = (text: string): boolean =>
  text.includes('.fluxcd.io/v') ||
  text.includes('fluxcd.controlplane.io/v') ||
  text.includes('argoproj.io/v') ||
  (text.includes('kyverno.io/v') && text.includes('generate'))

export const isFluxSource = ({ apiVersion, kind }: KubernetesObject): boolean =>
  apiVersion?.startsWith('source.toolkit.fluxcd.io/') === true &&
  ['GitRepository', 'HelmRepository', 'OCIRepository', 'Bucket', 'HelmChart'].includes(kind ?? '')

export const isResourceSet = ({ apiVersion, kind }: KubernetesObject): boolean =>
  kind === 'ResourceSet' && apiVersion?.startsWith('fluxcd.controlplane.io/') === true

const GITOPS_GROUP = /^(?:[\w.]+\.fluxcd\.io|fluxcd\.controlplane\.io|argoproj\.io)\//

/** Flux's alerts and image automation install nothing. */
const HARMLESS_GROUP = /^(?:notification|image)\.toolkit\.fluxcd\.io\//

/** Argo Rollouts, Workflows and Events share the API group of Argo CD. */
const HARMLESS_KINDS = [
  'Rollout',
  'Experiment',
  'AnalysisRun',
  'AnalysisTemplate',
  'ClusterAnalysisTemplate',
  'Workflow',
  'CronWorkflow',
  'WorkflowTemplate',
  'ClusterWorkflowTemplate',
  'WorkflowEventBinding',
  'EventBus',
  'EventSource',
  'Sensor',
]

/** Whether an object of Flux or Argo CD has no reader and can affect what is installed, as an ArtifactGenerator or AppProject can. */
export function hasUnknownGitOpsKind(object: KubernetesObject): boolean {
  const { apiVersion = '', kind = '', outerPath } = object
  if (outerPath.length > 0 || !GITOPS_GROUP.test(apiVersion)) return false
  if (HARMLESS_GROUP.test(apiVersion) || HARMLESS_KINDS.includes(kind)) return false
  return !deployerKindOf(object) && !isFluxSource(object) && !isResourceSet(object)
}

const COMMAND_FILE =
  /(?:\.(?:sh|bash|zsh|fish|just|mk|ps1|cmd|bat)|[Mm]akefile|[Jj]ustfile|package\.json|gitlab-ci\.ya?ml|\.github\/workflows\/[^/]*)$/

const HELM_COMMAND = /helm(?:.|(?<=[\\`^])\r?\n){0,500}?\b(?:install|upgrade|template|apply)\b/i

/** Whether a file is a helmfile, a file of Terraform with a release, an object or a local call, or a script or job that may have `helm install` or `helm upgrade`. */
export const mayInstallCharts = (file: { path: string; text(): string }): boolean =>
  needsHclParser(file) ||
  (isTerraformModuleFile(file.path) && listLocalSources(file).length > 0) ||
  /helmfile[^/]*\.(?:ya?ml|gotmpl)$|helmfile\.d\//.test(file.path) ||
  (/\.(?:ya?ml|gotmpl)$/.test(file.path) && /^(?:releases|helmfiles):/m.test(file.text())) ||
  readHelmfileCalls(file).length > 0 ||
  (/gitlab-ci\.ya?ml$/.test(file.path) && file.text().includes('include:')) ||
  ((COMMAND_FILE.test(toTypedPath(file)) || isProgramFileName(toTypedPath(file))) && HELM_COMMAND.test(file.text()))

/** A pipeline can have any name. */
export const mayHaveHelmJob = (text: string): boolean =>
  (text.includes('script:') && HELM_COMMAND.test(text)) || HELM_IN_YAML.test(text)

export const maySetTerraformVariables = (file: { path: string; text(): string }): boolean =>
  isTerragruntFile(file.path) || readScriptVariables(file).length > 0

/** Like `mayInstallCharts`, but also matches any YAML pipeline, and a file that only passes variables to Terraform. */
export const mayAffectReleases = (file: { path: string; text(): string }): boolean =>
  mayInstallCharts(file) ||
  maySetTerraformVariables(file) ||
  (/\.ya?ml$/.test(file.path) && HELM_IN_YAML.test(file.text().replace(/^[ \t]*#.*/gm, '')))
