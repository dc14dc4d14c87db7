import assert from 'node:assert/strict'
import { test } from 'vitest'
import {
  formatDownloadFailure,
  formatSourcesPrompt,
  summarizeDownload,
  toSourceItems,
} from '../../../client/src/download/texts.ts'
import { answerNotesHtml } from '../../../client/src/page/html.ts'

const failure = (address: string, cause: string) => ({ address, cause, reason: `helm failed: ${cause}` })

const sourceAt = (host: string, title: string) => ({ id: title, title, host, address: `https://${host}/${title}` })

test('the list has all sources checked and ordered by host, and its prompt names the hosts', () => {
  const sources = [sourceAt('b.io', 'clay'), sourceAt('a.io', 'kiln'), sourceAt('a.io', 'glaze')]
  assert.deepEqual(
    toSourceItems(sources).map(({ label, description, picked }) => `${label} ${description} ${picked}`),
    ['glaze a.io true', 'kiln a.io true', 'clay b.io true'],
  )
  assert.equal(formatSourcesPrompt(sources), 'Press Enter to download from a.io and b.io')
  assert.equal(formatSourcesPrompt([...sources, sourceAt('c.io', 'slip')]), 'Press Enter to download from 3 hosts')
})

test('the summary of a download names a single source, and counts those that the downloads name', () => {
  assert.equal(summarizeDownload({ downloaded: [], failures: [] }, 0), 'There is nothing to download.')
  const result = { downloaded: ['kiln 1.2.0'], failures: [] }
  assert.equal(summarizeDownload(result, 0), 'Downloaded kiln 1.2.0.')
  assert.equal(summarizeDownload(result, 2), 'Downloaded kiln 1.2.0. The downloads name 2 more sources.')
})

test('the summary has the most frequent causes, and the output has the words of the program', () => {
  const offline = [failure('kiln', 'No such host.'), failure('glaze', 'No such host.')]
  assert.equal(
    summarizeDownload({ downloaded: [], failures: offline }, 0),
    'Cannot download 2 remote sources. No such host.',
  )
  const failures = [failure('slip', 'Not found.'), ...offline, failure('wheel', 'Timed out.')]
  assert.equal(
    summarizeDownload({ downloaded: ['clay'], failures }, 0),
    'Downloaded clay. Cannot download 2 remote sources. No such host. Cannot download slip. Not found. The output has 1 more cause.',
  )
  assert.equal(formatDownloadFailure(failure('kiln', 'Not found.')), 'Cannot download kiln. helm failed: Not found.')
})

test('a page has the button in place of the advice, but only where the editor can download', () => {
  const [button, advice] = [/<button [^>]*whichrule\.download/, /whichrule download/]
  assert.match(answerNotesHtml([], { needsDownload: true }, true), button)
  assert.doesNotMatch(answerNotesHtml([], { needsDownload: true }, true), advice)
  assert.doesNotMatch(answerNotesHtml([], { needsDownload: true }, false), button)
  assert.match(answerNotesHtml([], { needsDownload: true }, false), advice)
  assert.doesNotMatch(answerNotesHtml(['In shop'], {}, true), button)
})
