/** Detects the options of Cilium that change what a policy does. */

import { toPodsParticipant } from '../../../analyzers/contract/reads.ts'
import type { ConnectionOutcome, Remedy } from '../../../api/explanation.ts'
import type { End } from '../../../api/request.ts'
import { memoizeByObject } from '../../../base/memoize.ts'
import type { Task } from '../../../base/task.ts'
import { CONFIG_FILE } from '../../../config/config.ts'
import { isPodsEnd } from '../../../request/line/connection.ts'
import { isWellKnownName } from '../../../request/line/well-known-ends.ts'
import { lineAt, lineStartsOf } from '../../../yaml/lines.ts'
import type { SourceFile } from '../../files/source-file.ts'
import { isSamplePath } from '../../project/test-data.ts'
import type { Snapshot } from '../../snapshot/snapshot.ts'
import { listNetworkPolicies } from '../../target-selection/policies.ts'
import { createRepetitionTest } from '../../targets/conflicts.ts'
import { isEntryPoint, type Target } from '../../targets/target.ts'
import { type QueryContext, readConnection, type SnapshotQuery } from '../context.ts'
import type { Condition, Row } from '../rows.ts'

interface Mode {
  /** Matches the setting in Cilium's chart values or in the cilium-config ConfigMap. */
  setting: RegExp
  title: string
  changes(outcome: ConnectionOutcome): boolean
  /** If set, the option only matters if a network policy has this text. */
  policyText?: RegExp
  /** If true, the option cannot matter between pods of the files. */
  isAboutNodes?: boolean
}

const IGNORE_FILE: Remedy = {
  id: 'configure-targets',
  text: `To ask about the policies alone, list that file under "ignore" in ${CONFIG_FILE}`,
}

const isDenied = ({ allowed }: ConnectionOutcome): boolean => allowed === false

const MODES: readonly Mode[] = [
  {
    setting: /(?:policyAuditMode|policy-audit-mode)["']?: *["']?true\b/g,
    title: 'audit mode',
    changes: isDenied,
  },
  {
    setting: /(?:policyEnforcementMode|enable-policy)["']?: *["']?never\b/g,
    title: 'enforcement mode "never"',
    changes: isDenied,
  },
  {
    setting: /(?:policyEnforcementMode|enable-policy)["']?: *["']?always\b/g,
    title: 'enforcement mode "always"',
    // It also isolates the pods that no policy selects.
    changes: ({ allowed, defaultAllow }) => allowed === true && defaultAllow.length > 0,
  },
  {
    setting: /cluster-name["']?: *["']?(?!default\b)\w/g,
    title: 'cluster name',
    changes: ({ defaultAllow }) => defaultAllow.length < 2,
    policyText: /io\.cilium\.k8s\.policy\.cluster["']?: *["']?default\b/,
  },
  {
    setting: /(?:policyCIDRMatchMode|policy-cidr-match-mode)["']?:\s*(?:[[-] *)?["']?nodes\b/g,
    title: 'option to match nodes by address',
    changes: isDenied,
    policyText: /CIDR|ipBlock/,
    isAboutNodes: true,
  },
]

/** What can precede a key in its line. A comment or a sentence sets nothing. */
const BEFORE_KEY = /^(?:[^#]*[{,.])?[ \t]*["']?$/

/** Finds the modes that a file sets, with the 1-based number of the line. */
const findModes = memoizeByObject((file: SourceFile) => {
  const text = file.text()
  return MODES.flatMap(mode => {
    const isActive = ({ index }: RegExpExecArray) =>
      BEFORE_KEY.test(text.slice(text.lastIndexOf('\n', index) + 1, index))
    const match = [...text.matchAll(mode.setting)].find(isActive)
    return match ? { mode, path: file.path, line: lineAt(lineStartsOf(text), match.index) + 1 } : []
  })
})

const listSettings = (snapshot: Snapshot) =>
  snapshot
    .project()
    .files.filter(({ uri }) => !snapshot.settings.isIgnored?.(uri))
    .flatMap(findModes)

/**
 * Returns a condition if a file of the row's cluster sets a mode that changes its verdict. This is a text search, because
 * chart values come in many forms and the chart itself may be unavailable.
 */
export function* findCiliumModes<T>({ snapshot, query }: QueryContext<T>, row: Row<T>): Task<Condition[]> {
  const outcome = readConnection(query, row.value)
  const isList = query.type === 'list' && query.analyzer.id === 'network-policy'
  // An observed denial shows that the policies are enforced.
  if (outcome ? query.isObserved && isDenied(outcome) : !isList) return []
  const settings = snapshot
    .memo(listSettings)
    .filter(({ mode }) => (!outcome || mode.changes(outcome)) && canMatter(mode, query, row.cluster.targets))
  if (settings.length === 0) return []
  const canShareCluster = yield* createSharingTest(snapshot, row.cluster.targets)
  const setting = settings.find(({ path }) => canShareCluster(path))
  if (!setting) return []
  const reason = `Cilium's ${setting.mode.title} (${snapshot.nameOf(setting.path)}:${setting.line})`
  return [{ reason, keepsVerdict: true, remedy: IGNORE_FILE }]
}

const isWorkloadEnd = (end: End): boolean => isPodsEnd(end) && !isWellKnownName(toPodsParticipant(end))

function canMatter<T>(
  { policyText, isAboutNodes }: Mode,
  query: SnapshotQuery<T>,
  targets: readonly Target[],
): boolean {
  if (isAboutNodes && query.type === 'connection' && [query.request.from, query.request.to].every(isWorkloadEnd))
    return false
  return !policyText || targets.flatMap(listNetworkPolicies).some(({ document }) => policyText.test(document.text))
}

/** Without an entry point, any file can share the cluster, unless it is a sample or belongs to an alternative such as another overlay. */
function* createSharingTest(snapshot: Snapshot, targets: readonly Target[]): Task<(path: string) => boolean> {
  const isInAny = (path: string, candidates: readonly Target[]) => candidates.some(({ files }) => files.has(path))
  const entryPoints = targets.filter(isEntryPoint)
  if (entryPoints.length > 0) return path => isInAny(path, entryPoints)
  const alternatives = (yield* snapshot.targets()).built.filter(createRepetitionTest(targets))
  const isSample = (path: string) => targets.every(target => isSamplePath(path, snapshot.settings, target.path))
  return path => isInAny(path, targets) || !(isInAny(path, alternatives) || isSample(path))
}
