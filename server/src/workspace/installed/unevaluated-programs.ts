/** A program can install a chart through a library, as with Pulumi or CDK. Only its words tell what it sets. */

import { isCodeFileName, isProgramFileName } from '../../base/file-names.ts'
import { buildCallGraph } from '../../helm/analysis/call-graph.ts'
import { listCodePieces } from '../../installers/commands/code-pieces.ts'
import { parseJobFile } from '../../installers/commands/job-yaml.ts'
import { withoutMessages } from '../../installers/commands/messages.ts'
import { CREATES_CLUSTER } from '../../installers/commands/yaml-code.ts'
import { listKeysOfValues } from '../../installers/other-tools/keys.ts'
import { blankCommentLines } from '../../installers/unevaluated-text.ts'
import { findMentionedCharts } from '../../installers/unread-releases.ts'
import { mapVersions, otherVersion, VERSIONS, type Versions } from '../../objects/changes.ts'
import type { Charts } from '../charts/find-charts.ts'
import { listAccessReaders } from '../charts/policy-lines.ts'

/** As in `helm.Release(` and `new HelmChart(`. */
const HELM_LIBRARY = /helm\w*(?:\.\w+)*\(/i

/** The strings of a loaded program were searched. It can still use a library, or build a command in a way that is not followed. */
function hidesCommand(path: string, text: string): boolean {
  const codes = listCodePieces(text, path).map(({ code }) => code)
  if (codes.some(code => /\b(?:install|upgrade)\b/.test(code))) return false
  return HELM_LIBRARY.test(text) || (codes.length > 0 && /["'](?:install|upgrade|(?:kubectl )?apply)\b/.test(text))
}

/** A program that creates a cluster is a test. */
export const isUnevaluatedProgram = (path: string, text: string): boolean =>
  isCodeFileName(path) &&
  /helm/i.test(text) &&
  !CREATES_CLUSTER.test(text) &&
  (!isProgramFileName(path) || hidesCommand(path, text))

const keepCode = (text: string): string => withoutMessages(blankCommentLines(text), '')

const listWords = (text: string): string[] => text.match(/[\w-]+/g) ?? []

/** Creates a test for the --set arguments that a program has. It matches a.b.c=true, and an object such as { b: { c: True } }. */
export function createSettingTest(text: string): (argument: string) => boolean {
  const words = listWords(keepCode(text))
  const indexes = Map.groupBy(words.keys(), i => words[i])
  return argument => {
    const [path = '', value] = argument.split('=')
    const [key, parent] = path.split('.').reverse()
    const parentIndex = parent === undefined ? 0 : (indexes.get(parent)?.[0] ?? Number.POSITIVE_INFINITY)
    return (indexes.get(key) ?? []).some(i => i >= parentIndex && words[i + 1]?.toLowerCase() === value?.toLowerCase())
  }
}

/** Finds a key that a changed line names, and that a role or policy reads in a chart whose folder the program names. */
export function findChangedKey(texts: Versions<string>, charts: Charts): string | undefined {
  const code = mapVersions(version => keepCode(texts[version]))
  const lines = mapVersions(version => new Set(code[version].split(/\n|--set\b/).map(line => line.trim())))
  const changedLines = VERSIONS.flatMap(version =>
    [...lines[version]].filter(line => !lines[otherVersion(version)].has(line)),
  )
  const text = `${code.before}\n${code.after}`
  const [words, changedWords] = [new Set(listWords(text)), new Set(changedLines.flatMap(listWords))]
  const isNamed = (steps: string[]) => changedWords.has(steps.at(-1) ?? '') && steps.every(step => words.has(step))
  return findMentionedCharts(text, charts.folders)
    .flatMap(folder => charts.at(folder)?.loaded ?? [])
    .flatMap(chart => {
      const values = chart.files.get('values.yaml')
      return listKeysOfValues(values && parseJobFile(values).root).filter(
        key => isNamed(key.split('.')) && listAccessReaders([key], buildCallGraph(chart)).length > 0,
      )
    })[0]
}
