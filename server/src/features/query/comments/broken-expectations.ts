/** Finds an expectation that the files meet, and that an edit would break. */

import type { ExplainOptions } from '../../../api/explanation.ts'
import { fileNameOfPath, folderOfPath, isYamlFileName } from '../../../base/file-names.ts'
import { INPUT_LIMITS } from '../../../base/limits.ts'
import type { Task } from '../../../base/task.ts'
import { CONFIG_FILE } from '../../../config/config.ts'
import type { Expectation } from '../../../config/expectations.ts'
import { listConfiguredExpectations } from '../../../config/expectations.ts'
import type { Versions } from '../../../objects/changes.ts'
import type { FeatureOptions } from '../../../workspace/feature-options.ts'
import { isInsideFolder } from '../../../workspace/files/paths.ts'
import type { SourceFile } from '../../../workspace/files/source-file.ts'
import type { Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import { supportedObjects } from '../../../workspace/snapshot/supported-objects.ts'
import { parseStream } from '../../../yaml/parse/stream.ts'
import type { Answerer } from './answer.ts'
import { createAnswerer, createCommentAnswerer } from './answer.ts'
import { checkExpectation, listExpectationComments } from './expectations.ts'
import { findRequestComments } from './read.ts'

interface PlacedExpectation {
  expectation: Expectation
  /** The name of its file. */
  place: string
  createAsker(snapshot: Snapshot): Answerer
}

/**
 * Returns the expectation with its file: '"get pods --as ann => allowed" in .whichrule.yaml'. Those that expect `safeAnswer` are
 * not evaluated. The expectations are those from before the edit, because it can delete a comment.
 */
export function* findBrokenExpectation(
  { before, after }: Versions<Snapshot>,
  { editedUris, outsideFiles = [] }: { editedUris: readonly string[]; outsideFiles?: readonly SourceFile[] },
  safeAnswer: 'allowed' | 'denied',
  { namespace: _namespace, target: _target, openFile: _openFile, ...options }: ExplainOptions,
): Task<string | undefined> {
  const expectations = [
    ...listConfigured(before, editedUris, options),
    ...listCommented(before, options),
    ...listOutside(outsideFiles, options),
  ]
  for (const { expectation, place, createAsker } of expectations) {
    const { request, expected } = expectation
    if (expected === undefined || expected.text === safeAnswer) continue
    const isMet = function* (snapshot: Snapshot): Task<boolean> {
      return (yield* checkExpectation(expectation, createAsker(snapshot))).every(({ severity }) => severity !== 'error')
    }
    if (!(yield* isMet(after)) && (yield* isMet(before))) return `"${request.text} => ${expected.text}" in ${place}`
  }
  return undefined
}

const isConfiguration = ({ path }: SourceFile): boolean => fileNameOfPath(path) === CONFIG_FILE

/** The configuration is often above the passed paths. */
function listConfigured(
  snapshot: Snapshot,
  editedUris: readonly string[],
  options: FeatureOptions,
): PlacedExpectation[] {
  const [uri = ''] = editedUris
  const workTree = snapshot.settings.findWorkTree?.(uri)
  const isAbove = ({ path }: SourceFile) => isInsideFolder(workTree?.nameOf(uri) ?? '', folderOfPath(path))
  const loaded = [...snapshot.files.values()].filter(isConfiguration)
  const files = loaded.length > 0 ? loaded : (workTree?.scan().files.filter(isConfiguration).filter(isAbove) ?? [])
  return files.flatMap(file =>
    parseStream(file.text())
      .documents.slice(0, 1)
      .flatMap(({ document }) => listConfiguredExpectations(document))
      .filter(({ target }) => target === undefined || snapshot.settings.targets?.some(({ name }) => name === target))
      .map(expectation => ({
        expectation,
        place: CONFIG_FILE,
        createAsker: (version: Snapshot) => createAnswerer(version, { ...options, target: expectation.target }),
      })),
  )
}

function listCommented(snapshot: Snapshot, options: FeatureOptions): PlacedExpectation[] {
  const files = [...snapshot.files.values()].filter(file => !isConfiguration(file) && file.text().includes('expect:'))
  return files.flatMap(file =>
    file.stream().documents.flatMap(document =>
      listExpectationComments(
        file.uri,
        document,
        supportedObjects(file.uri, document, snapshot.settings),
        snapshot,
      ).flatMap(({ comments, objects }) =>
        comments.slice(0, INPUT_LIMITS.requestComments).map(expectation => ({
          expectation,
          place: snapshot.nameOf(file.path),
          createAsker: (version: Snapshot) =>
            createCommentAnswerer(objects, { uri: file.uri, document }, { ...options, snapshot: version }),
        })),
      ),
    ),
  )
}

/** A comment in a file that was not passed is asked of the passed files. If these meet it, they can also break it. */
const listOutside = (files: readonly SourceFile[], options: FeatureOptions): PlacedExpectation[] =>
  files
    .filter(file => isYamlFileName(file.uri) && !isConfiguration(file) && file.text().includes('expect:'))
    .flatMap(file =>
      parseStream(file.text())
        .documents.flatMap(document => findRequestComments(file.uri, document, []))
        .flatMap(({ comments }) => comments.filter(({ keyword }) => keyword.text === 'expect'))
        .map(expectation => ({
          expectation,
          place: file.uri,
          createAsker: (version: Snapshot) => createAnswerer(version, options),
        })),
    )
