/** What an installer says about a chart. Each reader returns these types, and no command knows which reader that was. */

import type { RemoteChart } from '../api/download.ts'
import type { HclParser } from '../api/hcl.ts'
import type { ChartFile, Origin, ValuesLayer } from '../helm/model/types.ts'

/** The files that a reader can see. It executes nothing, and reads no variable of Whichrule's own environment. */
export interface InstallerFiles {
  /** All files outside of the templates of charts. */
  files: readonly ChartFile[]
  fileAt(path: string): ChartFile | undefined
  /** The folders with a Chart.yaml. */
  chartFolders: ReadonlySet<string>
  /** The root of the repository, as a prefix of the paths. It is "" if that is the current folder. */
  root: string
  /** Resolves a relative path against a folder. */
  join(folder: string, path: string): string
  /** Whether a path says that its installer is only for a test or an example. */
  isForTest?: ((path: string) => boolean) | undefined
  /** Whether a role or policy of the chart in a folder reads one of these keys. */
  canDecideAccess?: ((folder: string, keys: readonly string[]) => boolean) | undefined
  /** Without it, Terraform's files are not evaluated. */
  hclParser?: HclParser | undefined
}

/** Releases that are installed in one cluster: those of a helmfile's environment, or of a job or script. */
export interface InstallPlan {
  /** Its file, and what tells it from others in that file: "deploy.sh", "helmfile.yaml@prod". It must survive edits of the file. */
  name: string
  /** Plans with the same `alternatives` are for different clusters, as the environments of one helmfile are. */
  alternatives?: string | undefined
  /** True if a branch only adds flags to the plan that is named `alternatives`. */
  isForFlags?: boolean | undefined
  /** For example "helm", "helmfile" or "Skaffold". */
  tool: string
  /** The file that starts it. */
  file: ChartFile
  /** The paths of the further files that decide it, such as the bases of a helmfile and its templates for values. */
  inputs: readonly string[]
  /** Those of `inputs` that only reach objects which decide no request, such as a certificate in a Secret. */
  passiveInputs?: readonly string[] | undefined
  releases: readonly InstalledRelease[]
  /** The objects that it applies without a chart. */
  manifests?: readonly InstalledManifest[] | undefined
  /** The access that a cloud's roles give, which is not evaluated. */
  cloudGrants?: readonly NamedCloudGrant[] | undefined
  /** Terraform's blocks for `releases` and `manifests`, and those that are turned off. */
  declarations?: readonly DeclaredResource[] | undefined
  /** True if its charts are not used with their default values too, as a chart that a script installs often is. */
  replacesDefaults?: boolean | undefined
  /** True for a module that only examples and tests call. Its users set its values, so its charts also stay targets of their own. */
  isPublished?: boolean | undefined
  /** What answers that read its objects assume. */
  assumptions?: readonly string[] | undefined
  /** What its objects do not show, such as its cluster. A diff lists each item that only one version has. */
  circumstances?: readonly string[] | undefined
  /** The parts that can install anything, and that could not be evaluated. */
  unread: readonly Unknown[]
  /** What other files pass to it. A change can change each unknown value. */
  calls?: readonly Unknown[] | undefined
  /** True if its own job or script creates its cluster, with kind, k3d or minikube. */
  createsCluster?: boolean | undefined
}

export interface InstalledRelease {
  /** The command, or the item of a list of releases. */
  origin: Origin
  chart: ChartReference
  /** Undefined if the files do not decide it. */
  name: string | undefined
  /** Undefined, or with placeholders, if the files do not decide it. */
  namespace: string | undefined
  /** The kubectl context, if the files name one. */
  context?: string | undefined
  /** The inputs of the plan that can change this release. Default: all. */
  decidingInputs?: readonly ChartFile[] | undefined
  /** In ascending precedence. A single unknown value is `PLACEHOLDER`. */
  values: readonly ValuesLayer[]
  /** The sources that can set any value, and the patches that can change any object. */
  unknown: readonly Unknown[]
  /** What the placeholders in `values` stand for. `keys` are the values that have each one, if that is known. */
  placeholderSources?: readonly Unknown[] | undefined
  /** The values file that an edit goes into. It is plain YAML, and preferably only this plan uses it. */
  editableFile?: string | undefined
  /** Identifies each branch around its command that not all releases of the plan are in. */
  conditions?: readonly string[] | undefined
  /** True if the installer switches it off. */
  isDisabled?: boolean | undefined
  skipCrds?: boolean | undefined
}

export interface InstalledManifest {
  /** Unique in its plan, and stable across edits: "module.web.kubernetes_role.reader". */
  id: string
  origin: Origin
  /** A file that is applied as it is, or YAML in which each unknown value is a placeholder. */
  content: { file: ChartFile } | { text: string; originOf(offset: number): Origin }
  /** Set if it has a placeholder. With `affectsAllObjects`, it may not be applied at all. */
  unknown?: Unknown | undefined
}

export interface NamedCloudGrant {
  /** Stays the same if a block is renamed. */
  id: string
  /** "roles/container.admin" */
  role: string
  origin?: Origin
  members: readonly Unknown[]
  /** True if the grant is evaluated, and a diff only has to see that its unknown principal is now another one. */
  isEvaluated?: boolean
}

/** A resource, or a dynamic block or a condition's branch in a role, binding or policy. */
export interface DeclaredResource {
  /** The module's folder and the block's labels. */
  id: string
  /** "module.web.kubernetes_role.reader", without the keys of instances. */
  address: string
  origin: Origin
  /** The block without its labels, comments and layout. */
  definition: string
  /** If it has no instance, what one would apply. */
  disabled: InstalledManifest | { fingerprint: string } | undefined
}

export type ChartReference =
  | { type: 'local'; folder: string }
  | ArchiveReference
  /** `source` is set if the files say where it is published. */
  | { type: 'remote'; name: string; version: string; source: RemoteChart | undefined }
  /** A path with a variable, such as charts/$APP. `folders` are the charts that it can mean. */
  | { type: 'unknown'; folders: readonly string[] }

/** A packaged chart at a local path. It is only rendered if exactly one file fits. */
export interface ArchiveReference {
  type: 'archive'
  /** The path, with placeholders for its variables and wildcards. */
  pattern: string
  /** The files that fit it. */
  paths: readonly string[]
}

export interface Unknown {
  /** What is unknown, without its place or its reason: "$VALUES_FILE", "the hook prepare". It is printed, so it has no values. */
  title: string
  /** Where it is written. For invalid input, that is the place of the error. Default: the release, or else the plan's file. */
  origin?: Origin | undefined
  /** Why it is unknown. Default: the files do not decide its value. */
  why?: 'missing' | 'invalid' | 'skipped' | 'not-evaluated' | 'over-limit' | undefined
  /** The message of the parser or the evaluator, or why a file was skipped. It quotes no values. */
  message?: string | undefined
  /** A diff compares this text, and never prints it. */
  text: string
  /** Set if only these keys and those below them can be affected: "networkPolicy.enabled". */
  keys?: readonly string[] | undefined
  /** True if it also affects the templates that read no values, as a patch does, or a condition around the release. */
  affectsAllObjects?: boolean | undefined
  /** The further files that the failed evaluation has read. A diff compares them too. */
  otherFiles?: readonly ChartFile[] | undefined
  /** True for an item of the plan's `unread` that is repeated in a release. */
  isUnreadPart?: boolean | undefined
}

export type InstallerReader = (files: InstallerFiles) => InstallPlan[]

/** A reader that computes its plans one by one, so that the editor can answer in between. */
export type LazyInstallerReader = (files: InstallerFiles) => Iterable<InstallPlan>
