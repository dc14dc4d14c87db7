/** Detects the options of Cilium that change what a policy does. */

import type { ConnectionOutcome, Remedy } from '../../../api/explanation.ts'
import { memoizeByObject } from '../../../base/memoize.ts'
import type { Task } from '../../../base/task.ts'
import { CONFIG_FILE } from '../../../config/config.ts'
import { lineAt, lineStartsOf } from '../../../yaml/lines.ts'
import { relativePath } from '../../files/paths.ts'
import type { SourceFile } from '../../files/source-file.ts'
import type { Snapshot } from '../../snapshot/snapshot.ts'
import { createRepetitionTest } from '../../targets/conflicts.ts'
import { isEntryPoint, type Target } from '../../targets/target.ts'
import { type QueryContext, readConnection } from '../context.ts'
import type { Condition, Row } from '../rows.ts'
import { isSamplePath } from '../telling-names.ts'

interface Mode {
  /** Matches the setting in Cilium's chart values or in the cilium-config ConfigMap. */
  setting: RegExp
  title: string
  changes(outcome: ConnectionOutcome): boolean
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
  const settings = snapshot.memo(listSettings).filter(({ mode }) => !outcome || mode.changes(outcome))
  if (settings.length === 0) return []
  const canShareCluster = yield* createSharingTest(snapshot, row.cluster.targets)
  const setting = settings.find(({ path }) => canShareCluster(path))
  if (!setting) return []
  const reason = `Cilium's ${setting.mode.title} (${snapshot.nameOf(setting.path)}:${setting.line})`
  return [{ reason, keepsVerdict: true, remedy: IGNORE_FILE }]
}

/** Without an entry point, any file can share the cluster, unless it is a sample or belongs to an alternative such as another overlay. */
function* createSharingTest(snapshot: Snapshot, targets: readonly Target[]): Task<(path: string) => boolean> {
  const isInAny = (path: string, candidates: readonly Target[]) => candidates.some(({ files }) => files.has(path))
  const entryPoints = targets.filter(isEntryPoint)
  if (entryPoints.length > 0) return path => isInAny(path, entryPoints)
  const alternatives = (yield* snapshot.targets()).built.filter(createRepetitionTest(targets))
  const isSample = (path: string) => targets.every(target => isSamplePath(relativePath(target.path, path)))
  return path => isInAny(path, targets) || !(isInAny(path, alternatives) || isSample(path))
}
