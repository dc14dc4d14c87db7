/** The words for parts of answers that the command line and the client have in common. */

import type { Explanation, TraceStep, VerdictWord } from './explanation.ts'
import type { Holder } from './permissions.ts'
import type { AnswerProvenance } from './target.ts'
import type { Range } from './text.ts'

/** "In charts/shop", "Assumes: release blog, namespace blog" and the notes; no line for what the answer does not have. */
export const formatTargetNotes = ({ targets, context, assumptions, notes }: AnswerProvenance): string[] => [
  ...(targets.length > 0
    ? [
        context === undefined
          ? `In ${targets.map(titleOfTarget).join(', ')}`
          : `Read from the cluster of context ${context}`,
      ]
    : []),
  ...(assumptions.length > 0 ? [`Assumes: ${assumptions.join('; ')}`] : []),
  ...notes,
]

/** The same lines, followed by the advice to download. An editor shows a button instead of the advice. */
export const formatTargetLines = (about: AnswerProvenance): string[] => [
  ...formatTargetNotes(about),
  ...(about.needsDownload ? [DOWNLOAD_ADVICE] : []),
]

export const titleOfTarget = (name: string): string => (name === '.' ? 'the current folder' : name)

export const DOWNLOAD_ADVICE = 'To read the remote charts and resources, run "whichrule download"'

/** Where the objects of an answer are: "no permissions in these files". */
export const formatSource = ({ context }: { context?: string | undefined }): string =>
  context === undefined ? 'these files' : 'the cluster'

/** For an answer about files as they are written. */
export const emptyProvenance = (): AnswerProvenance => ({ targets: [], assumptions: [], notes: [] })

/** A sentence for each reason, because reasons contain commas: "Depends on whether overlays/prod is applied." */
export const formatDependsOnLines = (dependsOn: readonly string[]): string[] =>
  dependsOn.map(reason => `Depends on ${reason}.`)

/** Where a permission applies: "everywhere", "in shop". */
export const formatNamespace = (namespace: string | null): string =>
  namespace === '' ? 'everywhere' : `in ${namespace ?? 'one namespace'}`

/** The verbs that most resources have, and that a list of permissions spells out for "*". */
export const USUAL_VERBS: readonly string[] = 'get list watch create update patch delete deletecollection'.split(' ')

/** "User alice", "ServiceAccount shop/builder" */
export const formatHolderName = (holder: Pick<Holder, 'kind' | 'namespace' | 'name'>): string =>
  `${holder.kind} ${formatHolderAddress(holder)}`

/** The name of a holder without its kind: "shop/web", "alice". */
export const formatHolderAddress = ({ namespace, name }: Pick<Holder, 'namespace' | 'name'>): string =>
  namespace === '' ? name : `${namespace}/${name}`

/** "RoleBinding shop/web, only in overlays/dev" */
export const formatBindingVia = ({ via, onlyIn }: { via: string; onlyIn?: readonly string[] }): string =>
  onlyIn ? `${via}, only in ${onlyIn.join(' and ')}` : via

/** The sign and the color of a verdict are those of a step with this result. */
export const RESULT_OF_WORD: Readonly<Record<VerdictWord, Exclude<TraceStep['result'], 'not-reached'>>> = {
  Allowed: 'match',
  Logged: 'match',
  Mounted: 'match',
  Denied: 'no-match',
  'Not logged': 'no-match',
  'Not mounted': 'no-match',
  Depends: 'depends',
}

export const SIGNS: Readonly<Record<TraceStep['result'], string>> = {
  match: '✓',
  'no-match': '✗',
  'not-reached': '–',
  depends: '?',
}

/** A reason or a note as a sentence. A question has no period. */
export const withPeriod = (text: string): string => (/[.?]$/.test(text) ? text : `${text}.`)

/** "Logged at level Metadata" */
export const formatHeadline = ({ word, extent }: Pick<Explanation, 'word' | 'extent'>): string =>
  extent ? `${word} ${extent}` : word

/**
 * Shortens the path of a downloaded file to "app-1.2.0/templates/rbac.yaml". The folder of the cache means nothing to the
 * reader. `cacheEntryPath` makes the names that this recognizes.
 */
export const withoutDownloadCache = (path: string): string =>
  path.replace(/^.*[/\\]downloads[/\\]([^/\\]+)-[0-9a-f]{20}(?=[/\\])/, '$1')

/** Words a place for people: "deploy/rbac.yaml:12". */
export const formatFileLine = (path: string, { start }: Range): string =>
  `${withoutDownloadCache(path)}:${start.line + 1}`
