/** A target that the user names, with the keys of the command line's options. Paths are like those of the files. */
export interface TargetDefinition {
  /** Default: its folder. */
  name?: string | undefined
  /** A folder with a kustomization.yaml, or the folder of a cluster that Flux or Argo CD starts at. */
  kustomize?: string | undefined
  /** The folder of a chart. */
  helm?: string | undefined
  /** Files with values for the chart, the lowest first. */
  values?: readonly string[] | undefined
  /** Arguments of Helm's --set: "web.replicas=2". */
  set?: readonly string[] | undefined
  /** Default: the name that a question tells, or else that of the chart. */
  release?: string | undefined
  /** The namespace of objects that name none. Default: the one that a question tells. */
  namespace?: string | undefined
}

/** Objects that are applied together. */
export interface TargetSummary {
  /** For the option `target`: "overlays/prod". */
  name: string
  /** "output" is what kubectl or Helm prints for the command line. */
  source: 'entry point' | 'kustomization' | 'chart' | 'files' | 'output'
  /** Its folder or file. */
  path: string
  /** The number of its objects that can matter to a problem or an answer. */
  objects: number
  /** Such as "chart shop with values.yaml, release shop, namespace default". */
  assumptions: string[]
  /** What it has that is not in the files, or cannot be built. */
  gaps: string[]
  /** `whichrule download` can close one of the gaps. */
  needsDownload?: true
}

/** Values that switch a policy, role or binding on, and so change an answer. */
export interface ValuesToggle {
  /** The chart's folder, or its name in .whichrule.yaml. */
  target: string
  /** Arguments of Helm's --set: "networkPolicy.enabled=true". */
  set: readonly string[]
}

/** What every answer says about its targets. */
export interface AnswerProvenance {
  /** The names of the targets that the answer is about, such as "overlays/prod". Empty if the files are read as written. */
  targets: string[]
  /** kubectl's context, if the answer is only about a running cluster. */
  context?: string
  /** What the answer takes for granted: "chart shop with values.yaml, release blog, namespace blog". */
  assumptions: string[]
  /** What is disabled, and would change the answer: "With networkPolicy.enabled=true: denied". */
  notes: string[]
  /** For a list: the names of the targets that it leaves out. A note then names both these and the listed ones. */
  notShown?: string[]
  /** The arguments of --set in `assumptions`: "rbac.create=true". */
  setValues?: string[]
  /** The values of a chart that `notes` names. */
  toggles?: ValuesToggle[]
  /** It has a gap that can matter, and that `whichrule download` can close. */
  needsDownload?: true
}
