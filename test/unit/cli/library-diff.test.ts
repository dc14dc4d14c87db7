/** The library's `diff` lists what the command line lists, in each case of `diff` that only consists of two sets of texts. */
import assert from 'node:assert/strict'
import { readdirSync } from 'node:fs'
import { join, sep } from 'node:path'
import { test } from 'vitest'
import { type Diff, openWorkspace, type SourceText } from '../../../server/src/index.ts'
import { CASES, createCaseFolder, discardChanges, readTexts, type Texts } from '../../support/cli/case-folder.ts'
import { runIn } from '../../support/cli/in-process.ts'
import { listCases, readCase } from '../../support/cli/run-case.ts'

/** Settings of Git, a configuration, and folders that the command line skips. The library's caller handles all of these. */
const CHOOSES_FILES = /(?:^|\/)(?:\.git\w+|\.whichrule\.yaml|node_modules\/.*|vendor\/.*)$/

function comparesWholeFolder(id: string): boolean {
  const { args, base, links, expand } = readCase(id)
  const hasOnlyOutputOptions = /^diff(?: --(?:fail-on \S+|format \S+|verbose))*$/.test(args.join(' '))
  const folders = [id, ...(base ? [`bases/${base}`] : [])]
  const paths = folders.flatMap(folder => readdirSync(join(CASES, folder), { recursive: true, encoding: 'utf8' }))
  const choosesFiles = paths.some(path => path === 'repo' || CHOOSES_FILES.test(path.replaceAll(sep, '/')))
  return hasOnlyOutputOptions && !links && !expand && !choosesFiles
}

const toSourceTexts = (texts: Texts): SourceText[] => Array.from(texts, ([uri, text]) => ({ uri, text }))

/** The command line also notes what Git ignores, and its order follows that of the folder. */
const listEntries = ({ permissions, connections, audit, drivers, notCompared }: Diff): string[] =>
  [permissions, connections, audit, drivers, notCompared.map(({ reason }) => reason)]
    .flat()
    .map(entry => JSON.stringify(entry))
    .sort()

test.each(listCases().filter(comparesWholeFolder))('%s', async id => {
  const folder = createCaseFolder(join(CASES, id), readCase(id), true)
  const { stdout } = await runIn(folder.repository, ['diff', '--format', 'json'])
  const after = toSourceTexts(readTexts(folder))
  discardChanges(folder.repository)
  const fromLibrary = openWorkspace(after, { repository: '' }).diff(toSourceTexts(readTexts(folder)))
  assert.deepEqual(listEntries(fromLibrary), listEntries(JSON.parse(stdout)))
})
