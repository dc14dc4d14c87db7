/** Judges the keys of a chart that was not read, and of a custom resource, by their names. */

const ACCESS_WORD =
  /rbac|role|service_?account|polic(?:y|ies)\b|egress|admin|namespace|permission|privileg|hostnetwork/i

/** How large a pod is, where it runs, and which build of its image. docs/diff.md has the survey behind this list. */
const SIZE_OR_PLACE =
  /(?:^|\.)(?:resources\.(?:[\w-]+\.)?(?:requests|limits)\.(?:cpu|memory|storage|ephemeral-storage)$|image\.digest$|(?:nodeSelector|tolerations|affinity|podDisruptionBudget)(?:\.|$))/

/** The keys below a nodeSelector are the labels of nodes, such as "role". */
const withoutNodeLabels = (key: string): string => key.replace(/\bnodeSelector\..*/s, '')

export const hintsAtAccess = (key: string): boolean =>
  ACCESS_WORD.test(withoutNodeLabels(key).replace(/(?:pull|restart|dns|eviction)Policy\b/gi, ''))

export const isSizeOrPlace = (key: string): boolean => SIZE_OR_PLACE.test(key) && !hintsAtAccess(key)

export const accessKeysFirst = (keys: readonly string[]): string[] =>
  keys.toSorted((a, b) => Number(hintsAtAccess(b)) - Number(hintsAtAccess(a)))
