/** The library's `diff` lists what the command line lists, in a sample of the cases of `diff` that only consist of two sets of texts. */

import assert from 'node:assert/strict'
import { isUtf8 } from 'node:buffer'
import { test } from 'vitest'
import { isManifestFileName, isYamlFileName } from '../../../server/src/base/file-names.ts'
import { type Diff, openWorkspace, type SourceText } from '../../../server/src/index.ts'
import { sampleOf } from '../../support/amount.ts'
import { listCases, readCase } from '../../support/cli/case-file.ts'
import { discardChanges, readTexts, type Texts, unpackCase } from '../../support/cli/case-folder.ts'
import { folderWith, runIn } from '../../support/cli/in-process.ts'
import { hclParser } from '../../support/hcl.ts'

/** Settings of Git, a configuration, and folders that the command line skips. The library's caller handles all of these. */
const CHOOSES_FILES = /(?:^|\/)(?:\.git\w+|\.whichrule\.yaml|node_modules\/.*|vendor\/.*)$/

/** The command line does not load binding.yaml.tftpl, users.csv, render.rb or .env, but the library reads each text that it gets. */
const isUnloaded = (path: string): boolean =>
  (isYamlFileName(path) && !isManifestFileName(path)) || /\.(?:csv|rb)$|(?:^|\/)\.env$/.test(path)

function comparesWholeFolder(id: string): boolean {
  const { steps, setup, files, changedFiles } = readCase(id)
  const command = steps[0]?.command ?? ''
  const hasOnlyOutputOptions = /^whichrule diff(?: --(?:fail-on \S+|format \S+|verbose))*$/.test(command)
  const paths = [...files.keys(), ...changedFiles.keys()]
  const choosesFiles = paths.some(path => path.startsWith('../') || CHOOSES_FILES.test(path) || isUnloaded(path))
  const hasOnlyTexts = [...files.values(), ...changedFiles.values()].every(content => isUtf8(Buffer.from(content)))
  // Past a size limit, the command line prints no list.
  const isRefused = steps[0]?.recordedStdout === ''
  return !isRefused && hasOnlyOutputOptions && setup.expanded.length === 0 && !choosesFiles && hasOnlyTexts
}

const toSourceTexts = (texts: Texts): SourceText[] => Array.from(texts, ([uri, text]) => ({ uri, text }))

/** The command line also notes what Git ignores, and its order follows that of the folder. */
const listEntries = ({ permissions, connections, audit, drivers, notCompared }: Diff): string[] =>
  [permissions, connections, audit, drivers, notCompared.map(({ reason }) => reason)]
    .flat()
    .map(entry => JSON.stringify(entry))
    .sort()

test.each(sampleOf(listCases().filter(comparesWholeFolder), 100))('%s', async id => {
  const repository = unpackCase(readCase(id), folderWith({}))
  const { stdout } = await runIn(repository, ['diff', '--format', 'json'])
  const after = toSourceTexts(readTexts(repository))
  discardChanges(repository)
  const fromLibrary = openWorkspace(after, { repository: '', hclParser }).diff(toSourceTexts(readTexts(repository)))
  assert.deepEqual(listEntries(fromLibrary), listEntries(JSON.parse(stdout)))
})
