/** Descriptions of the values of CSIDriver fields, shown in hovers and completions. */
export const LIFECYCLE_WORDS: Readonly<Record<string, string>> = {
  Persistent: 'PVC-backed volumes, including generic ephemeral volumes.',
  Ephemeral: 'Inline volumes ("csi:" under volumes), which exist as long as the pod.',
}

export const FS_GROUP_WORDS: Readonly<Record<string, string>> = {
  ReadWriteOnceWithFSType:
    "The kubelet applies the pod's fsGroup only to volumes with an fsType and the access mode ReadWriteOnce or ReadWriteOncePod. The default.",
  File: "The kubelet always applies the pod's fsGroup to the files.",
  None: "The kubelet never applies the pod's fsGroup to the files.",
}

export const LIFECYCLE_MODES: readonly string[] = Object.keys(LIFECYCLE_WORDS)
/** Sorted, as in the server's messages. */
export const FS_GROUP_POLICIES: readonly string[] = Object.keys(FS_GROUP_WORDS).sort()

/** How many seconds a token can be valid. */
export const SHORTEST_TOKEN = 600
export const LONGEST_TOKEN = 2 ** 32
/** What the kubelet requests if expirationSeconds is unset. */
export const DEFAULT_TOKEN = 3600

/** The shortest period for updates of a node's volume limit, in seconds. */
export const SHORTEST_UPDATE_PERIOD = 10
