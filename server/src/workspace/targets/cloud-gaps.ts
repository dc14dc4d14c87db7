/** The gap of a grant that a cloud makes. It has no objects, so only questions about people ask for it (`findCloudGrants`). */

import { listAnd, PHRASES_LIMIT, shortenList } from '../../base/wording.ts'
import type { Gap } from '../../cluster/gap.ts'
import { IN_TARGET } from '../../cluster/gap.ts'
import type { NamedCloudGrant } from '../../installers/plan.ts'

export function toCloudGap({ id, role, origin, members, isEvaluated }: NamedCloudGrant): Gap {
  const names = listAnd(shortenList([...new Set(members.map(({ title }) => title).filter(Boolean))], PHRASES_LIMIT))
  return {
    id: `cloud ${id}`,
    title: `the access ${names && `of ${names} `}through ${role}`,
    subject: role,
    ...(isEvaluated && { why: 'outside-files', about: 'whether it is still the same one', isOnlyForDiff: true }),
    origin,
    cause: { type: 'unsupported' },
    scope: { ...IN_TARGET, kinds: [] },
    cloudGrant: isEvaluated ? 'evaluated' : 'named',
    inputs: members.map(({ title, text }) => ({ name: title, text })),
  }
}
