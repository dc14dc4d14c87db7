/**
 * A chart, resource or Git repository that a target loads from a server. The strings come from the analyzed files and
 * are not validated.
 */
export type RemoteSource = RemoteChart | RemoteResources | RemoteRepository

export interface RemoteChart {
  type: 'chart'
  /**
   * The repository URL, without the chart name or a trailing slash: "https://charts.example.com",
   * "oci://registry.example.com/charts".
   */
  repository: string
  name: string
  /** A version, a range such as "^1.2", the tag of an OCI artifact, its digest ("sha256:…"), or "" for the newest. */
  version: string
}

/** An entry of "resources" in a kustomization that is the URL of a file, or of a folder in a Git repository. */
export interface RemoteResources {
  type: 'resources'
  url: string
}

/** A Git source of Flux or Argo CD at a tag or commit. */
export interface RemoteRepository {
  type: 'git'
  /** As it is written: "https://github.com/example/app", "ssh://git@example.com/app.git", "git@example.com:app.git". */
  url: string
  /** A tag name or a 40-character commit hash. */
  revision: string
}

/**
 * The files that `whichrule download` cached for a source: a chart, a repository, or a single YAML file with
 * kustomize's output.
 */
export interface Download {
  /** The URI of the download's folder, in the same form as the workspace's file URIs. */
  uri: string
  files: readonly DownloadedFile[]
}

export interface DownloadedFile {
  /** The path relative to the download's folder, with "/" as separator: "Chart.yaml", "templates/role.yaml". */
  path: string
  /** Returns the file's content. It is called lazily and must not throw. */
  read(): Uint8Array
}

/**
 * Looks up a source in the download cache, and returns undefined if it is missing. A workspace calls it once per
 * source.
 */
export type FindDownload = (source: RemoteSource) => Download | undefined
