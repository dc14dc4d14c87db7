import { formatDependsOnLines, formatPassedFilesLines, formatTargetLines } from '../../../api/answer-notes.ts'
import type { Reach, ReachSide } from '../../../api/reach.ts'
import { isRestrictedByMesh, MESH_NOTE } from '../mesh.ts'
import { formatInInstallation, listVerdictDependencies } from '../words.ts'

/** The numbers of edges and workloads that were omitted because of limits. */
export interface Missing {
  edges: number
  workloads: number
}

export const formatReachTitle = (reach: Pick<Reach, 'scope' | 'installation'>): string =>
  `Allowed connections${formatInInstallation(reach)}${reach.scope === '' ? '' : `: ${reach.scope}`}`

/** Sentences below a table or a picture. */
export function reachNotes(reach: Reach, omittedCounts: Missing): string[] {
  return [
    ...(omittedCounts.workloads > 0
      ? [`${count(omittedCounts.workloads, 'workload')} not shown, because there are too many.`]
      : []),
    ...(omittedCounts.edges > 0
      ? [`${count(omittedCounts.edges, 'connection')} not shown, because there are too many.`]
      : []),
    ...(reach.leftOut > 0 ? suggestNarrowerScope(reach) : []),
    ...formatPassedFilesLines(reach),
    ...listAssumptionNotes(reach),
    ...formatTargetLines(reach),
  ]
}

/**
 * Splits off the notes about which charts and overlays were evaluated, which an editor page shows collapsed. The
 * download hint becomes a flag, because the page offers that action itself.
 */
export function splitPageNotes(
  reach: Reach,
  notes: readonly string[],
): { notes: string[]; targetNotes: string[]; needsDownload?: true } {
  const { needsDownload, ...reachWithoutHint } = reach
  const targetLines = formatTargetLines(reachWithoutHint)
  const areTargetsAlreadyNamed = reach.notShown !== undefined
  return {
    notes: notes.filter(note => !formatTargetLines(reach).includes(note)),
    ...(needsDownload && { needsDownload }),
    targetNotes: areTargetsAlreadyNamed ? formatTargetLines({ ...reachWithoutHint, targets: [] }) : targetLines,
  }
}

const UNNAMED_DENIALS = 'Choose a workload to see which policies deny its connections.'

/** Sentences below lists and tables. A picture marks its open workloads instead. */
export const reachListNotes = (reach: Reach): string[] => [
  ...describeUnselectedWorkloads(reach),
  ...(reach.verdicts.some(({ egress, ingress }) => [egress, ingress].some(isUnnamed)) ? [UNNAMED_DENIALS] : []),
  ...reachNotes(reach, { edges: 0, workloads: reach.leftOut }),
]

/** The conclusion of an overview already says that it is for the passed files. */
export const reachOverviewNotes = ({ isForPassedFiles, ...reach }: Reach): string[] => reachListNotes(reach)

const isUnnamed = ({ allowed, policies }: ReachSide): boolean => allowed === 'none' && policies.length === 0

/** Suggests a narrower scope, unless the scope is already a single workload. */
function suggestNarrowerScope({ scope }: Reach): string[] {
  if (scope.includes('/')) return []
  return [`Choose ${scope === '' ? 'a namespace or ' : ''}a workload to see the rest.`]
}

const OPEN = [
  {
    direction: 'from',
    side: 'ingress',
    one: 'accepts connections from everywhere',
    many: 'accept connections from everywhere',
  },
  { direction: 'to', side: 'egress', one: 'can connect to any address', many: 'can connect to any address' },
] as const

/**
 * Returns a note per direction that counts the workloads without a policy: "2 of 5 workloads … (no ingress policy)." A
 * workload is not counted if templates, other engines or hostNetwork can change that. Pods that are known only from a
 * selector are not counted either.
 */
function describeUnselectedWorkloads({ ends, inScope, verdicts }: Reach): string[] {
  const workloads = ends.slice(0, inScope).flatMap(end => (end.type === 'workload' && !end.podLabels ? end : []))
  const workloadCount = workloads.length
  if (workloadCount < 2) return []
  return OPEN.flatMap(({ direction, side, one: singular, many: plural }) => {
    const { length: unselectedCount } = workloads.filter(({ outside }) =>
      outside[direction].every(
        ({ verdict: verdictIndex }) =>
          verdicts[verdictIndex]?.allowed === 'all' && verdicts[verdictIndex][side].why === 'unselected',
      ),
    )
    return unselectedCount > 0
      ? [
          `${unselectedCount} of ${workloadCount} workloads ${unselectedCount === 1 ? singular : plural} (no ${side} policy).`,
        ]
      : []
  })
}

/** Returns the notes about the result's assumptions and unknown inputs. */
function listAssumptionNotes(reach: Reach): string[] {
  const { assumes, verdicts } = reach
  const undecidedVerdicts = verdicts.filter(({ allowed }) => allowed === 'depends')
  return [
    ...formatDependsOnLines(reach.dependsOn),
    ...(assumes.includes('ipBlock-pod-ip')
      ? ['Pods with unknown addresses are assumed to match no ipBlock. Some network plugins differ.']
      : []),
    ...(assumes.includes('ambient-mesh')
      ? ["TCP between pods in Istio's ambient mode arrives on port 15008, so that port decides for all TCP ports."]
      : []),
    ...(isRestrictedByMesh(reach) ? [MESH_NOTE] : []),
    ...(undecidedVerdicts.some(verdict => listVerdictDependencies(verdict).length === 0)
      ? ['For pods with hostNetwork, the effect of policies depends on the network plugin.']
      : []),
    ...(undecidedVerdicts.some(
      verdict => listVerdictDependencies(verdict).length > 0 && !verdict.ingress.isRestrictedByMesh,
    )
      ? [
          'Template values, labels that no file shows, and policies of other engines, such as Calico, are not evaluated.',
        ]
      : []),
  ]
}

const count = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? ' is' : 's are'}`
