import assert from 'node:assert/strict'
import { test } from 'vitest'
import { formatDownloadFailures, summarizeDownload } from '../../../client/src/download/texts.ts'
import { answerNotesHtml } from '../../../client/src/page/html.ts'
import { DOWNLOAD_ADVICE } from '../../../server/src/api/answer-notes.ts'

const failure = (address: string, reason: string) => ({ address, reason })

test('the summary of a download names a single source, and a reason that all failures share', () => {
  assert.equal(summarizeDownload({ downloaded: [], failures: [] }), 'There is nothing to download.')
  assert.equal(summarizeDownload({ downloaded: ['kiln 1.2.0'], failures: [] }), 'Downloaded kiln 1.2.0.')
  assert.equal(
    summarizeDownload({
      downloaded: [],
      failures: [failure('kiln', 'Install Helm.'), failure('glaze', 'Install Helm.')],
    }),
    'Cannot download 2 remote sources. Install Helm.',
  )
})

test('different reasons are listed with their sources', () => {
  const result = { downloaded: ['clay'], failures: [failure('kiln', 'Not found.'), failure('glaze', 'Timed out.')] }
  assert.equal(summarizeDownload(result), 'Downloaded clay. Cannot download 2 remote sources.')
  assert.equal(
    formatDownloadFailures(result),
    'Cannot download kiln\n  Not found.\n\nCannot download glaze\n  Timed out.\n',
  )
})

test('a page has the button in place of the advice, but only where the editor can download', () => {
  const [button, advice] = [/command:whichrule\.download/, /whichrule download/]
  assert.match(answerNotesHtml([DOWNLOAD_ADVICE], true), button)
  assert.doesNotMatch(answerNotesHtml([DOWNLOAD_ADVICE], true), advice)
  assert.doesNotMatch(answerNotesHtml([DOWNLOAD_ADVICE], false), button)
  assert.match(answerNotesHtml([DOWNLOAD_ADVICE], false), advice)
  assert.doesNotMatch(answerNotesHtml(['Deployment: shop'], true), button)
})
