/** Finds the access that a cloud gives to people, and that is not evaluated. It never concerns a service account. */

import type { Participant } from '../../../analyzers/contract/reads.ts'
import { isNamedParticipant } from '../../../analyzers/contract/reads.ts'
import { CLOUD_GRANT, findImplicitCreator } from '../../../base/cloud-grants.ts'
import { distinctBy } from '../../../base/distinct-by.ts'
import { isTerraformFile } from '../../../base/file-names.ts'
import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import type { Task } from '../../../base/task.ts'
import { isNameOfIdentity } from '../../../cluster/cloud-identities.ts'
import type { Gap } from '../../../cluster/gap.ts'
import { blankCommentLines } from '../../../installers/unevaluated-text.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { DEFAULT_USER } from '../../../request/model/user.ts'
import { resolvePath } from '../../files/paths.ts'
import { getClusterPart, listCloudIdentities } from '../../snapshot/cluster.ts'
import { describeGapAt } from '../../snapshot/gap-places.ts'
import type { Snapshot } from '../../snapshot/snapshot.ts'
import { isAboutPeople, listCloudObjects } from '../../target-selection/cloud-access.ts'
import { hasParticipant } from '../../target-selection/query.ts'
import { toCloudGap } from '../../targets/cloud-gaps.ts'
import { without } from '../../targets/group.ts'
import type { Target } from '../../targets/target.ts'
import { areAlternatives, isEnabled, isTestData } from '../../targets/target.ts'
import type { QueryContext } from '../context.ts'
import { isFinalValue, toSelectionQuery } from '../context.ts'
import { createFileLookups } from '../names-in-files.ts'
import type { Condition, Row } from '../rows.ts'
import { describeUnreadSources } from '../unread-sources.ts'

export function* findCloudGrants<T>({ snapshot, selection, query }: QueryContext<T>, row: Row<T>): Task<Condition[]> {
  const selectionQuery = toSelectionQuery(query)
  const people = selectionQuery.participants.filter(isNamedParticipant)
  const isAboutAnyone = query.type === 'list' && people.length === 0
  const isAboutPerson = people.some(({ name = '' }) => name !== DEFAULT_USER && !name.startsWith('system:'))
  if (!isAboutPeople(selectionQuery) || !(isAboutAnyone || isAboutPerson) || isFinalValue(query, row.value)) return []
  const isSelected = selection.selected.length > 0
  const { built } = yield* snapshot.targets()
  const others = isSelected
    ? []
    : built.filter(target => !row.cluster.targets.some(member => areAlternatives(member, target)))
  const targets = [...new Set([...row.cluster.targets, ...others])].filter(
    target => isEnabled(target) && !isTestData(target),
  )
  const evaluatedPaths = new Set<string | undefined>(
    built
      .filter(isEnabled)
      .flatMap(listCloudObjects)
      .map(({ uri }) => resolvePath(uri)),
  )
  const gaps = [
    ...targets.flatMap(target => target.gaps).filter(({ cloudGrant }) => cloudGrant === 'named'),
    ...targets.flatMap(listCloudObjects).filter(isIncomplete).map(toIncompleteGap),
    ...(isAboutAnyone ? listOutsideMembers(row.cluster.targets, targets) : []),
    ...(isSelected ? [] : snapshot.memo(listMentions)).filter(({ origin }) => !evaluatedPaths.has(origin?.file.path)),
    ...(isSelected || !mayBeCreator(people, targets) ? [] : snapshot.memo(listImplicitCreators)),
  ]
  const sources = distinctBy(gaps, gap => describeGapAt(gap, snapshot))
  // Each of the first ones gets a line of a list.
  const count = query.type === 'list' ? DISPLAY_LIMITS.names : 0
  return [...sources.slice(0, count).map(gap => [gap]), sources.slice(count)]
    .flatMap(part => describeUnreadSources([], part, [], snapshot))
    .map(condition => ({ ...condition, sources: undefined, keepsVerdict: true }))
}

/** If the files have several clusters, they do not say which manifests go into which. A group's name may still tie them. */
function listOutsideMembers(inRow: readonly Target[], targets: readonly Target[]): Gap[] {
  const identities = without(targets, inRow).flatMap(listCloudObjects).flatMap(listCloudIdentities)
  const isBound = (name: string) => inRow.some(target => hasParticipant(target, { type: 'group', name }))
  return identities.flatMap(({ object, path, principal, groups }): Gap[] =>
    groups
      .filter(({ name }) => isBound(name))
      .map(({ name }) => ({
        ...toCloudGap({ id: principal, role: `the group ${name}`, members: [{ title: principal, text: '' }] }),
        why: 'outside-files',
        about: 'whether that is the same cluster',
        object,
        at: path,
      })),
  )
}

/** An identity that the files name is taken for what they say of it. */
function mayBeCreator(people: readonly Participant[], targets: readonly Target[]): boolean {
  const identities = targets.flatMap(listCloudObjects).flatMap(listCloudIdentities)
  const isStranger = ({ name = '' }: Participant) =>
    name.startsWith('arn:') && !identities.some(identity => isNameOfIdentity(name, identity))
  return people.length === 0 || people.some(isStranger)
}

const listTexts = (snapshot: Snapshot) => snapshot.memo(createFileLookups).listTexts()

const listImplicitCreators = (snapshot: Snapshot): Gap[] =>
  listTexts(snapshot)
    .filter(file => isTerraformFile(file.path) && file.text().includes('eks'))
    .flatMap(file => {
      const start = findImplicitCreator(file.text())
      if (start === undefined) return []
      const gap = toCloudGap({ id: file.path, role: '', origin: { file, start, end: start }, members: [] })
      return {
        ...gap,
        title: "the cluster's creator, who is an admin,",
        why: 'outside-files',
      } as const
    })

const isIncomplete = (object: KubernetesObject): boolean =>
  getClusterPart(object).cloudAccess.some(access => access.isIncomplete)

function toIncompleteGap(object: KubernetesObject): Gap {
  const message = getClusterPart(object).cloudAccess[0]?.problem
  const gap = toCloudGap({ id: object.uri, role: 'aws-auth', members: [] })
  return { ...gap, ...(message && { why: 'invalid-yaml', message }), object, at: ['data'] }
}

/** Finds the grants in scripts, and in the files of other tools such as eksctl. */
function listMentions(snapshot: Snapshot): Gap[] {
  return listTexts(snapshot)
    .filter(file => !isTerraformFile(file.path) && (CLOUD_GRANT.test(file.text()) || file.text().includes('aws-auth')))
    .flatMap(file => {
      const text = blankCommentLines(file.text()).replace(/^[ \t]*(?:echo|printf) [^|>\n]*$/gm, line =>
        ' '.repeat(line.length),
      )
      const match = CLOUD_GRANT.exec(text) ?? (text.includes('aws-auth') ? /\bsystem:masters\b/.exec(text) : null)
      if (!match) return []
      return toCloudGap({
        id: file.path,
        role: match[0],
        origin: { file, start: match.index, end: match.index },
        members: [],
      })
    })
}
