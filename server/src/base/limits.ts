/**
 * The limits on the size of input and output. Hostile input may be slow, but it must not hang or exhaust memory, so its size
 * is limited where it enters. Limits that copy Go or Kubernetes, guard a recursion or only affect layout are next to their code.
 */

/** Above these, something is not read or not checked, and a problem or an answer says so. */
export const INPUT_LIMITS = {
  /** The objects that all kustomizations build together. Each level of kustomizations can double them. */
  builtObjects: 300_000,
  /** The levels of kustomizations that take in each other, or of applications that apply each other. */
  kustomizationDepth: 50,
  /** How often kustomizations rename one object. Components that take in each other can double that with each level. */
  renamings: 200,
  /** The levels of Lists in Lists. Each item has its whole path, so memory grows with the items times the levels. */
  listDepth: 20,
  /** The Kustomizations, HelmReleases and Applications that all entry points reach. Each can apply many others. */
  applications: 10_000,
  /** The characters that the variables of Flux add to one object, or of a text that a replacement writes. More are unknown. */
  substitutedLength: 100_000,
  /**
   * One rendering of a Helm chart. A step is an action, an item or 16 characters, and all of them take about a second. `depth`
   * is that of templates that include each other.
   */
  chart: { steps: 5_000_000, depth: 200, subcharts: 500, patternLength: 2_000 },
  /**
   * The steps of one search for the values that switch objects on: about two seconds. That for the accounts of a chart with
   * large subcharts took 5 million, and that for the policies of Loki 9 million.
   */
  valueSearchSteps: 10_000_000,
  /**
   * All charts, releases and archives of a repository together: a base, and more for each byte of its files. `output`
   * counts about the values in what templates print and in the files of archives, each of which takes up to 400 bytes of memory. `archiveBytes` is
   * the size of one archive, and `unpackedBytes` that of the content of all.
   */
  charts: {
    steps: { base: 10_000_000, perByte: 100 },
    output: { base: 600_000, perByte: 2 },
    unpackedBytes: { base: 50_000_000, perByte: 30 },
    archiveBytes: 50_000_000,
  },
  /**
   * One run of `whichrule download`. A server can invent further sources in each answer. `seconds` is for one run of Helm,
   * kubectl or Git, and `bytes` and `files` are for one source after it is unpacked. Of a Git repository, larger files than
   * `generatorInputBytes` are only kept if they are manifests or in a chart. `totalBytes` is for all sources together, where
   * each file adds `bytesPerFile`. `messageBytes` is for what a program prints to standard error.
   */
  download: {
    rounds: 10,
    sources: 1_000,
    atOnce: 6,
    seconds: 120,
    bytes: 200_000_000,
    files: 20_000,
    totalBytes: 500_000_000,
    bytesPerFile: 4_000,
    messageBytes: 1_000_000,
    generatorInputBytes: 100_000,
  },
  /** The branches of templates, or the optional files with policies, that are each tried alone for an answer. Also the values
   * that are tried for one changed line of a chart, the renderings that a diff compares for one chart, and the labels that
   * are tried on a namespace that no file has. */
  alternatives: 64,
  /** The clusters that are asked for one request. Independent choices between targets multiply. */
  clusters: 256,
  /** The rules that all aggregated ClusterRoles collect, and the levels of such roles. Each can select all the others. */
  aggregation: { rules: 2_000_000, depth: 100 },
  /** The permissions that are listed for one user. Many bindings can grant a role with many rules. */
  listedPermissions: 20_000,
  /** The work for the permissions that a diff compares in one cluster: a few seconds. `rbac/diff/budget.ts` has the steps. */
  permissionDiffSteps: 5_000_000,
  /** The API groups times resources of a role's rule whose entries are checked. */
  resourcePairs: 10_000,
  /** The verbs times groups times resources of a rule that are compared. A fix for a larger rule does not count as safe. */
  comparedPermissions: 2_000,
  /**
   * The comparisons of a value with an audit rule in one search for the requests that reach rules: about a second. A small
   * policy can distinguish billions of requests, so its size cannot be the limit.
   */
  auditComparisons: 10_000_000,
  /** What is kept of an audit log. Longer lines count as damaged; with more different events, small sources are estimated. */
  auditLog: { lineBytes: 64_000_000, differentEvents: 100_000 },
  /** The pairs of ends in a list of connections. More do not fit into memory, or into the longest JavaScript string. */
  reachPairs: 2_000_000,
  /** The bytes of a file that is found in a folder. */
  foundFileBytes: 50_000_000,
  /** The characters of a changed file without the words of a manifest, which a diff parses to be sure. */
  changedFileLength: 10_000_000,
  /** The characters of all files that the command line finds in folders. Most are only kept as text. */
  foundFilesLength: 500_000_000,
  /**
   * What people write by hand: .whichrule.yaml, a kustomization above a named file, a pasted request, or a manifest
   * without apiVersion. Larger files are also not read from Git in advance.
   */
  smallFileBytes: 1_000_000,
  /** The bytes of a file that the user names, and of the output of a program. */
  namedFileBytes: 256_000_000,
  /** The characters of all manifests in folders, without charts and large schemas. Each takes 40 to 80 bytes of memory. */
  manifestsLength: 20_000_000,
  /** The characters of the files that an editor only keeps for Helm. They are parsed when a chart is rendered. */
  chartFilesLength: 200_000_000,
  /** The files that an editor finds in its folders. */
  workspaceFiles: 20_000,
  /** The values of an object that rules run on, as `sizeOf` counts them. An audit policy with 2,000 rules has 43,000. */
  objectValues: 50_000,
  /** The problems of one document. Each takes memory, and a generated List can have millions. */
  documentProblems: 50_000,
  /** The "expect" comments of a document, and the comments that an editor answers at once. */
  requestComments: 1_000,
  /** The objects that one kubectl command names. Each is a request, and types and names multiply. */
  commandObjects: 500,
  /** The patterns that the braces of a glob expand to. Each pair of braces can double them. */
  globAlternatives: 256,
  /** How often a text is read again to try fixes. Fixes that overlap need a round each. */
  fixRounds: 100,
} as const

/** These only shorten what people read. A shortened list says how much is left out. */
export const DISPLAY_LIMITS = {
  /** The steps of one answer in an editor. */
  steps: 1_000,
  /** The characters of the reason of a verdict, which fit on one line of a terminal. */
  reason: 100,
  /** The names in a sentence. */
  names: 4,
  /** The lines below "Other edits", including the one that counts the rest. */
  otherEdits: 3,
  /** The lines of a diff report that fails `--fail-on`, without `--verbose`. */
  failingDiffLines: 60,
  /** The characters of a line in a list of permissions. A wider table has several lines for each row. */
  permissionLine: 160,
  /** The characters below an input box that say who has access. */
  permissionPreview: 250,
  /** The items of a list in a hover or a line of output. */
  items: 12,
  /** The pairs of different workloads in a list of connections whose denials name their policies. */
  pairsWithDenials: 100_000,
  /** The rows of a list that is read as a whole, and the choices of a menu. */
  rows: 50,
  /** The entries of a list that an editor scrolls, such as the problems or the outline of a file. */
  entries: 1_000,
  /** The columns of a table. A wider one becomes a list. */
  columns: 16,
  /** The workloads whose lines can be followed in a picture. An editor's page shows more of them as a list. */
  picturedWorkloads: 6,
  /** What a picture of connections shows. */
  picture: { nodes: 32, edges: 64 },
  /** The characters of a quoted value or a name. */
  valueLength: 60,
  /** The characters of a text at the end of a line. */
  hintLength: 120,
  /** The characters that fit next to the side bar: in the editor of a window of 1,000 pixels, and in the panel of one of 800. */
  narrowColumns: 60,
  /** The characters of the code lenses of one line. With "Explain match", the icons and the separators, they are 100. */
  lensTitles: { summary: 80, summaryNextToChange: 25, change: 50 },
  /** The characters of a message. */
  messageLength: 1_000,
  /** The characters of an audit policy whose code lens shows its coverage. A longer one would delay the next keystroke. */
  coverageLensLength: 15_000,
} as const
