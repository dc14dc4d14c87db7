/** Something that a target gets from a server. The texts are those of the repository, and are not validated. */
export type RemoteSource = RemoteChart | RemoteResources | RemoteRepository

export interface RemoteChart {
  type: 'chart'
  /** Without the chart's name and a final slash: "https://charts.example.com", "oci://registry.example.com/charts". */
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
  /** The name of a tag, or the 40 digits of a commit. */
  revision: string
}

/**
 * What `whichrule download` has got for a source: the files of a chart, those of a repository, or one YAML file with what
 * kustomize builds.
 */
export interface Download {
  /** That of its folder, in the same form as the URIs of the other files. */
  uri: string
  files: readonly DownloadedFile[]
}

export interface DownloadedFile {
  /** Below the folder, with "/": "Chart.yaml", "templates/role.yaml". */
  path: string
  /** It is only called if the file is needed, and must not throw. */
  read(): Uint8Array
}

/** Looks into the cache. undefined if the source was not downloaded. A workspace asks once for each source. */
export type FindDownload = (source: RemoteSource) => Download | undefined
