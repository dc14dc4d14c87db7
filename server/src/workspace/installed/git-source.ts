/** Reads the Git sources that can be downloaded, which are the sources pinned to a tag or commit. */

import type { RemoteRepository } from '../../api/download.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { readSpec, type StructReader, structAt } from '../../objects/struct-reader.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'

const COMMIT = /^[\da-f]{40}$/

const toRemoteRepository = (url: string, revision: string): RemoteRepository | undefined =>
  [url, revision].some(text => text === '' || hasPlaceholder(text) || /\$\{|\{\{/.test(text))
    ? undefined
    : { type: 'git', url, revision }

/**
 * Reads a Flux 2.7 GitRepository. The precedence is commit, name, semver range, tag. Returns undefined if it is not
 * pinned, or if it has includes or submodules, whose files a download would lack.
 */
export function readGitRepository(source: KubernetesObject | undefined): RemoteRepository | undefined {
  if (source?.kind !== 'GitRepository') return undefined
  const spec = readSpec(source)
  if (spec.items('include').length > 0 || spec.bool('recurseSubmodules')) return undefined
  return toRemoteRepository(spec.text('url'), readFixedRevision(structAt(spec, 'ref')))
}

function readFixedRevision(reference: StructReader): string {
  if (reference.given('commit')) return COMMIT.test(reference.text('commit')) ? reference.text('commit') : ''
  if (reference.given('name')) return /^refs\/tags\/(.+)/.exec(reference.text('name'))?.[1] ?? ''
  return reference.given('semver') ? '' : reference.text('tag')
}

/**
 * Argo CD uses one field for branches, tags and commits. Only a version such as "v1.2" or "app-1.2.3" is treated as a
 * tag.
 */
const VERSION_TAG = /^(?:v?\d+(?:\.\d+)*|[\w./-]*\d+\.\d+\.\d+[\w.+-]*)$/

/** Reads the Git source of an Argo CD Application. Returns undefined unless it is pinned to a tag or commit. */
export function readArgoRepository(source: StructReader): RemoteRepository | undefined {
  const written = source.text('targetRevision')
  const revision = written.replace(/^refs\/tags\//, '')
  const isFixed = revision !== written || COMMIT.test(revision) || VERSION_TAG.test(revision)
  return isFixed ? toRemoteRepository(source.text('repoURL'), revision) : undefined
}
