import assert from 'node:assert/strict'
import { test } from 'vitest'
import { formatSourcesPrompt, summarizeDownload, toSourceItems } from '../../../client/src/download/texts.ts'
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

test('the notification counts the sources that the downloads name', () => {
  const result = { downloaded: ['kiln 1.2.0'], failures: [], details: [], summary: 'Downloaded 1 source.' }
  assert.equal(summarizeDownload(result, 0), 'Downloaded 1 source.')
  assert.equal(summarizeDownload(result, 2), 'Downloaded 1 source. The downloads name 2 more sources.')
})

test('the notification only has a cause that all failures share', () => {
  const summary = 'Downloaded 0 sources; 2 failed.'
  const summarize = (cause: string) => {
    const failures = [failure('kiln', 'No such host.'), failure('glaze', cause)]
    return summarizeDownload({ downloaded: [], failures, details: ['assumeEmpty:'], summary }, 0)
  }
  assert.equal(summarize('No such host.'), `${summary} No such host. The output says how to continue.`)
  assert.equal(summarize('Timed out.'), `${summary} The output says how to continue.`)
})

test('a page has the button in place of the advice, but only where the editor can download', () => {
  const [button, advice] = [/<button [^>]*whichrule\.download/, /run Download Remote Charts/]
  assert.match(answerNotesHtml([], { needsDownload: true }, true), button)
  assert.doesNotMatch(answerNotesHtml([], { needsDownload: true }, true), advice)
  assert.doesNotMatch(answerNotesHtml([], { needsDownload: true }, false), button)
  assert.match(answerNotesHtml([], { needsDownload: true }, false), advice)
  assert.doesNotMatch(answerNotesHtml(['In shop'], {}, true), button)
})
