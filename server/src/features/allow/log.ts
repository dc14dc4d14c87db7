/** The edit after which an audit policy logs requests at a level. It is proved like those of `allowRequests`. */

import { planLevelEdits } from '../../analyzers/audit-policy/level-edits.ts'
import { formatShortList, unquoted } from '../../analyzers/quoting.ts'
import type { Allowance } from '../../api/allow.ts'
import type { AuditLevel, ExplainOptions, Explanation } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import type { Task } from '../../base/task.ts'
import { formatRequest, formatRequestTitle } from '../../request/format-request.ts'
import { resolveVersionRange } from '../../workspace/options.ts'
import { withServerVersion } from '../../workspace/server-version.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { fileOfText } from '../../workspace/source-file.ts'
import { diffStandalone, joinDiffs } from '../diff/diff.ts'
import { applyFixes } from '../fix/apply-fixes.ts'
import { planEdits } from '../fix/plan-edits.ts'
import { explainRefusal } from './pasted-text.ts'

/** `isAllowed` means that all requests already have this level. There is at most one edit. */
export function* logRequest(
  snapshot: Snapshot,
  { uri, document }: Pick<Explanation, 'uri' | 'document'>,
  requests: readonly Request[],
  level: AuditLevel,
  options: ExplainOptions = {},
): Task<Allowance> {
  const policyIn = (text: string) => ({
    text,
    policy: fileOfText({ uri, text }, snapshot.settings)
      .objects()
      .flatMap(object => (object.index === document && snapshot.reader.policyOf(object)) || [])
      .find(({ analyzer }) => analyzer.id === 'audit-policy'),
  })
  const start = policyIn(snapshot.files.get(uri)?.text() ?? '')
  const except = requests.flatMap(request =>
    'verb' in request && !request.isOptional ? (request.sentAs ?? request) : [],
  )
  const remaining: Allowance['remaining'] = []
  const leave = (request: Request, reason: string) => remaining.push({ request: formatRequestTitle(request), reason })
  if (!start.policy || except.length === 0) {
    for (const request of requests) leave(request, 'No audit policy in this document applies to it')
    return { edits: [], isAllowed: false, remaining }
  }
  const { object: before, analyzer } = withServerVersion(start.policy, () => snapshot.written().policies)
  const version = resolveVersionRange(options.kubernetesVersion, before).to
  let best = { text: start.text, object: before, titles: [] as string[], alsoOpens: joinDiffs([]) }
  for (const request of except) {
    const plans = planLevelEdits(best.object, request, level, version)
    if (plans === undefined) continue
    const refusal = explainRefusal(request, 'typed')
    if (refusal !== undefined) {
      leave(request, refusal)
      continue
    }
    const proved: (typeof best)[] = []
    for (const plan of typeof plans === 'string' ? [] : plans) {
      const edits = planEdits(best.object, plan).map(edit => ({ ...edit, uri }))
      const fix = { title: plan.title, edits, safe: false, preferred: false }
      const { text, policy } = policyIn(applyFixes(new Map([[uri, best.text]]), [fix]).texts.get(uri) ?? best.text)
      if (!policy || planLevelEdits(policy.object, request, level, version)) continue
      const pair = { analyzer, deployment: '', before, after: policy.object }
      const alsoOpens = joinDiffs([yield* diffStandalone(pair, { kubernetesVersion: `1.${version}` }, except)])
      proved.push({ text, object: policy.object, titles: [...best.titles, plan.title], alsoOpens })
    }
    const sizeOf = ({ alsoOpens }: typeof best) => alsoOpens.audit.length + alsoOpens.notCompared.length
    // Changing a rule can affect far more than its diff has entries, so it only comes before a new rule if it is exact.
    const first = proved.find(candidate => sizeOf(candidate) === 0) ?? proved.at(-1)
    if (first) best = first
    else leave(request, typeof plans === 'string' ? plans : 'The rules cannot be edited safely')
  }
  const { text, titles, alsoOpens } = best
  const others = alsoOpens.audit.map(({ request }) => formatRequest(request))
  const also = others.length > 0 ? [`It also applies to others, such as ${formatShortList(others, unquoted)}`] : []
  const edits =
    titles.length > 0
      ? [{ title: [...titles, ...also].join('. '), files: [{ uri, text }], alsoOpens, dangers: [], subjectCount: 0 }]
      : []
  return { edits, isAllowed: edits.length + remaining.length === 0, remaining }
}
