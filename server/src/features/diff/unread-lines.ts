/** Lists the changes that speak of access in files without Kubernetes objects: scripts, Terraform, and the settings of other tools. */

import type { Diff, NotCompared } from '../../api/diff.ts'
import { formatDoubtedSource } from '../../api/doubt.ts'
import { CLOUD_GRANT, CLOUD_MEMBER } from '../../base/cloud-grants.ts'
import { isInstallerFileName, isTerraformFile, toTypedPath } from '../../base/file-names.ts'
import { mapVersions, otherVersion, VERSIONS, type Version, type Versions } from '../../objects/changes.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import { isSamplePath } from '../../workspace/project/test-data.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { splitLines } from '../../yaml/lines.ts'
import { ACCESS_TEXT, AUTHORIZATION_SETTING } from './inputs/access-fields.ts'
import { findChangedFiles } from './inputs/changed-files.ts'
import { listEntries } from './merge.ts'
import type { Omission } from './omissions/omission.ts'
import { actionOnVersion, toNotCompared } from './omissions/omission.ts'

/** cluster-admin as a whole value, and the commands of kubectl. SQL also has "create role". */
const GRANT =
  /(?<![\w/.-])cluster-admin(?![\w/.-])|\bcreate +(?:clusterrole(?:binding)?\b|rolebinding\b|role\b(?=.*--verb))/

const MESSAGE = /^[@-]?(?:echo|printf?|log\w*(?:\.\w+)?)\b[^|>]*$/

/** `unusedFiles` are the changed YAML files that no build reads. A file that `known` already points to is left out. */
export function listUnreadLines(
  snapshots: Versions<Snapshot>,
  unusedFiles: readonly SourceFile[],
  known: Diff,
): NotCompared[] {
  const { nameOf, settings } = snapshots.after
  const listedPaths = new Set(
    [...listEntries(known), ...known.notCompared]
      .flatMap(entry => [entry.location, ...(('relatedLocations' in entry && entry.relatedLocations) || [])])
      .flatMap(location => (location ? resolvePath(location.uri) : []))
      .concat(
        known.notCompared.flatMap(({ changedLine }) =>
          changedLine && isTerraformFile(changedLine.uri) ? resolvePath(changedLine.uri) : [],
        ),
      ),
  )
  const installerFiles = VERSIONS.flatMap(version => findChangedFiles(snapshots, version)).filter(
    file => isInstallerFileName(toTypedPath(file)) && !snapshots.after.project().charts.isOfChart(file.path),
  )
  const paths = new Set([...installerFiles, ...unusedFiles].map(({ path }) => path))
  const texts = [...paths]
    .filter(path => !isSamplePath(path, settings))
    .map(path => ({ path, ...mapVersions(version => snapshots[version].project().fileAt(path)?.text() ?? '') }))
  // A file that has only moved has no changed line.
  const hasMoved = (version: Version, text: string) =>
    texts.some(each => each[version] === '' && each[otherVersion(version)] === text)
  return texts
    .filter(({ path }) => !listedPaths.has(path))
    .filter(each => !VERSIONS.some(version => each[otherVersion(version)] === '' && hasMoved(version, each[version])))
    .flatMap(({ path, ...versions }) => {
      const changed = findChangedWord(
        versions,
        !isTerraformFile(path) && CLOUD_GRANT.test(versions.after) ? [CLOUD_GRANT, CLOUD_MEMBER] : [],
      )
      if (!changed) return []
      const { word, version, statement } = changed
      const line = splitLines(versions[version]).findIndex(
        text => text.includes(word) && statement.includes(normalizeLine(text).replace(/ ?\\$/, '')),
      )
      // The line itself can have a secret.
      const change = { action: actionOnVersion(version), subject: `a line with "${word}"` }
      const omission: Omission = {
        target: nameOf(path),
        change,
        why: 'not-evaluated',
        hints: [{ path, version, line }],
      }
      return toNotCompared(
        { ...omission, reason: formatDoubtedSource(change.subject, omission, nameOf(path)) },
        snapshots,
      )
    })
}

/** Removing a grant opens nothing, but removing a setting can. */
function findChangedWord(texts: Versions<string>, further: readonly RegExp[]) {
  const patterns = { before: [AUTHORIZATION_SETTING], after: [AUTHORIZATION_SETTING, GRANT, ACCESS_TEXT, ...further] }
  if (!VERSIONS.some(version => patterns[version].some(pattern => pattern.test(texts[version])))) return undefined
  const statements = mapVersions(version => new Set(splitStatements(texts[version])))
  return VERSIONS.flatMap(version =>
    [...statements[version]]
      .filter(statement => !statements[otherVersion(version)].has(statement) && !MESSAGE.test(statement))
      .flatMap(statement =>
        patterns[version]
          .flatMap(pattern => pattern.exec(statement)?.[0] ?? [])
          .map(word => ({ word, version, statement })),
      ),
  ).at(-1)
}

const normalizeLine = (line: string): string =>
  line
    .replaceAll(/\s+/g, ' ')
    .trim()
    .replace(/(?:^| )(?:#|\/\/ ).*/, '')

/** Splits a text into lines without comments and layout. A continued line, or a here-document, stays in one piece. */
function splitStatements(text: string): string[] {
  const statements: string[][] = []
  let endWord: string | undefined
  for (const written of text.replaceAll(/\\\r?\n/g, ' ').split('\n')) {
    const line = normalizeLine(written)
    if (endWord === undefined) statements.push([])
    if (line !== '') statements.at(-1)?.push(line)
    if (endWord === undefined) endWord = /(?<!<)<<-? ?["']?([A-Za-z_]\w*)/.exec(line)?.[1]
    else if (line === endWord) endWord = undefined
  }
  return statements.map(lines => lines.join('\n'))
}
