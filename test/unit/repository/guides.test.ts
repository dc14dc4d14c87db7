/** Follows the steps of the guides that show no output, and checks what their text says about an example. */
import assert from 'node:assert/strict'
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { root } from '../../../scripts/paths.ts'
import { folderWith, runIn } from '../../support/cli/in-process.ts'

const read = (path: string): string => readFileSync(join(root, path), 'utf8')

/** The example repository, with the example chart in charts/shop. */
function copyExample(): string {
  const folder = folderWith({})
  cpSync(join(root, 'examples/repository'), folder, { recursive: true })
  cpSync(join(root, 'examples/charts'), join(folder, 'charts'), { recursive: true })
  return folder
}

const guide = read('docs/your-repository.md')
const configurations = Array.from(guide.matchAll(/```yaml\n(targets:.*?)```/gs), ([, text = '']) => text)

test.each(configurations)('the guide configures a target that can be asked: %j', async configuration => {
  const folder = copyExample()
  // The reader has added this entry in step 2, because the example's remote chart cannot be downloaded.
  writeFileSync(join(folder, '.whichrule.yaml'), `assumeEmpty: [HelmRelease monitoring/metrics]\n${configuration}`)
  const check = await runIn(folder, ['check'])
  assert.equal(check.status, 0, check.stdout)
  assert.equal(check.stdout.includes('3 expectations met'), configuration.includes('expect:'))
  assert.match((await runIn(folder, ['reach', '--target', 'prod'])).stdout, /shop\/\S*db\n +✓ TCP 5432 +from \S*web/)
})

// The output in the page is regenerated, so comparing it cannot show that the example still fits the text around it.
test('the example of "What is not read" is uncertain, and only in the namespace of the unread chart', async () => {
  const example = /## What is not read\n.*?^\$ whichrule (explain [^\n]*) -f examples\/repository/ms
  const [, command = ''] = example.exec(read('docs/targets.md')) ?? []
  const folder = copyExample()
  const run = (line: string) => runIn(folder, line.split(' '))
  assert.match((await run(command)).stdout, /^\? Denied by these files.*\nNot read: the chart of HelmRelease/s)
  const [{ outcome, likely }] = JSON.parse((await run(`${command} --format json`)).stdout).explanations
  assert.deepEqual([outcome.allowed, likely], ['depends', 'Denied'])
  assert.match((await run(command.replace('-n monitoring', '-n shop'))).stdout, /^✗ Denied /)
  for (const [answer, status] of Object.entries({ allowed: 1, denied: 1, depends: 0 })) {
    writeFileSync(join(folder, '.whichrule.yaml'), `expect:\n  - ${command.replace('explain ', '')} => ${answer}\n`)
    assert.equal((await run('check')).status, status, answer)
  }
})
