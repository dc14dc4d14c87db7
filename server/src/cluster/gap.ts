import type { RemoteSource } from '../api/download.ts'
import { FILES_NAMESPACE } from '../objects/applied-to.ts'
import type { KubernetesObject } from '../objects/object.ts'
import { hasPlaceholder } from '../yaml/placeholder.ts'
import type { Node } from '../yaml/tree.ts'

/** A source of further objects, which are not known. */
export interface Gap {
  /** What an answer then depends on: "the objects from https://example.com/app.yaml". */
  reason: string
  /** Default: any. */
  kinds?: readonly string[] | undefined
  /** Those of its NetworkPolicies. Default: both. */
  policyTypes?: readonly string[] | undefined
  /** Its objects are in this namespace, or about the accounts in it. Default: any. */
  namespace?: string | undefined
  /** Its objects are in any namespace but this one. */
  outside?: string | undefined
  /** The path of a file or folder that is not among the files. */
  missing?: string
  /** A file exists, and was skipped. */
  isUnread?: boolean
  /** The name of a dependency that a chart lacks. */
  dependency?: string
  /** Where `whichrule download` can get it. */
  remote?: RemoteSource | undefined
  /** What decides its content. If it has these, a diff compares nothing else. */
  inputs?: readonly GapInput[] | undefined
  /** A mistake in the files causes it, and not something that is elsewhere. */
  isError?: boolean
  /** For unknown values: the `changedBy` of the objects that are rendered without them. */
  values?: string | undefined
  /** The text of the template that fails. */
  template?: string | undefined
  /** The paths of the files that say what it contains. */
  sources?: readonly string[]
  /** Without a namespace, in an entry point: those of its application. It is not a gap of other applications. */
  near?: readonly string[] | undefined
  /** It also concerns what other deployments and applications contain. */
  isClusterWide?: boolean
  /** Its deployment joins every cluster, whatever else it has: for a rule that generates objects, or what a limit has left out. */
  isForAll?: boolean
  /** It only grants permissions to the service accounts with these names. */
  accounts?: readonly string[]
  /** The one that makes a controller apply them. */
  object?: KubernetesObject
  /** The objects are in a running cluster, and the user of this context cannot list them. */
  unlisted?: { context: string; singular: string; plural: string }
}

/** A tree of YAML or its text, whose keys are compared, or a text that is compared as a whole. */
export type GapInput = {
  name: string /** Only the keys whose path has one of these steps count. */
  only?: readonly string[]
} & ({ node: Node | undefined } | { yaml: string } | { text: string })

export const canGapHaveKind = ({ kinds }: Gap, wanted: readonly string[]): boolean =>
  kinds?.some(kind => wanted.includes(kind)) ?? true

/**
 * Whether a gap can contain an object of one of these kinds. Then nothing of the sort is missing, or misspelled. Without a
 * namespace, the object can be anywhere.
 */
export function mayBeInGap({ gaps }: { gaps: readonly Gap[] }, kinds: readonly string[], namespace = ''): boolean {
  const isAnywhere = namespace === '' || namespace === FILES_NAMESPACE || hasPlaceholder(namespace)
  return gaps.some(gap => {
    const places = gap.namespace === undefined ? (gap.isClusterWide ? undefined : gap.near) : [gap.namespace]
    return (
      canGapHaveKind(gap, kinds) && namespace !== gap.outside && (isAnywhere || (places?.includes(namespace) ?? true))
    )
  })
}

/** Where objects of these kinds were looked for: "is not in these files". */
export function searchScopeInWords(
  cluster: { gaps: readonly Gap[]; isStored: boolean },
  kinds: readonly string[],
): string {
  if (!cluster.isStored) return 'these files'
  return mayBeInGap(cluster, kinds) ? 'the readable part of the cluster' : 'the cluster'
}
