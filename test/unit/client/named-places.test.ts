import assert from 'node:assert/strict'
import { test } from 'vitest'
import { linkNamedPlaces } from '../../../client/src/page/named-places.ts'

const FILES = ['deploy.sh', 'old deploy.sh', 'infra/main.tf', 'Makefile']

const server = {
  ask: async <R>(_: string, { names }: { names?: string[] }) =>
    names?.filter(name => FILES.includes(name)).map(name => ({ name, uri: `file:///${name}` })) as R,
}

const link = async (html: string) =>
  (await linkNamedPlaces(html, server, undefined)).replace(
    /<a href="command:whichrule\.reveal\?([^"]*)">/g,
    (_, query: string) => {
      const [uri, { start }] = JSON.parse(decodeURIComponent(query))
      return `<${uri} ${start.line}>`
    },
  )

test('a file with a line becomes a link to that line', async () => {
  assert.equal(
    await link('<p>Installed by deploy.sh:5, infra/main.tf:12 (Makefile:1).</p>'),
    '<p>Installed by <file:///deploy.sh 4>deploy.sh:5</a>, <file:///infra/main.tf 11>infra/main.tf:12</a> (<file:///Makefile 0>Makefile:1</a>).</p>',
  )
})

test('a name with a space is not taken for its last word', async () =>
  assert.equal(await link('the error in old deploy.sh:2'), 'the error in <file:///old deploy.sh 1>old deploy.sh:2</a>'))

test.each([
  '<p>db.example.com:5432 and other/deploy.sh:5</p>',
  '<a href="x">deploy.sh:5</a>',
  '<p title="deploy.sh:5"></p><pre>deploy.sh:5</pre><button>deploy.sh:5</button>',
])('%s stays as it is', async html => assert.equal(await link(html), html))
